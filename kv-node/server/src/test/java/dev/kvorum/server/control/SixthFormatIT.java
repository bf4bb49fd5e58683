package dev.kvorum.server.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Receipts;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that this build opens a volume in version 6 of the on-disk format. The sample was copied from a running node
 * that held each kind of value in a leader bucket with one slot and in a quorum bucket, and two paged collections.
 */
class SixthFormatIT {

    private static final int LED = 2;
    private static final int QUORUM = 4;

    @AutoClose
    private NodeStorage storage;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        storage = SampleVolumes.open("/sixth-format.zip", 6, "n", directory);
    }

    @Test
    void bucketsKeepTheirTraits() {
        assertThat(settings(LED).traits()).isEqualTo(new BucketTraits(true, false, 131_072, true));
        assertThat(settings(QUORUM).traits()).isEqualTo(new BucketTraits(false, true, 10_240, true));
    }

    @ParameterizedTest
    @ValueSource(ints = {LED, QUORUM})
    void everyKindIsRead(int bucket) {
        assertThat(ask(bucket, "GET string")).isEqualTo("text");
        assertThat(ask(bucket, "HMGET hash a b")).isEqualTo("1 2");
        assertThat(ask(bucket, "LRANGE list 0 -1")).isEqualTo("x y z");
        assertThat(ask(bucket, "SMISMEMBER set m n o")).isEqualTo("1 1 0");
        assertThat(ask(bucket, "ZRANGEBYSCORE sorted -1.5 -1.5")).isEqualTo("low");
        assertThat(ask(bucket, "ZRANK sorted high")).isEqualTo("1");
        assertThat(ask(bucket, "XRANGE stream - +")).isEqualTo("5-1 f v");
        assertThat(ask(bucket, "XADD stream 5-* f v")).isEqualTo("5-2");
    }

    @Test
    void pagedCollectionsAreWhole() {
        assertThat(List.of("queue", "board"))
                .allMatch(name -> PagedTree.isPaged(SampleVolumes.object(storage, key(LED, name))
                        .siblings()
                        .getFirst()
                        .value()));
        assertThat(ask(LED, "LRANGE queue 0 -1")).isEqualTo(numbered("job-", 2_000));
        assertThat(ask(LED, "ZRANGE board 0 -1")).isEqualTo(numbered("player-", 300));
        assertThat(ask(LED, "ZRANK board player-150")).isEqualTo("150");
    }

    @Test
    void receiptsOfCommandsStillAnswerTheirRetries() {
        RequestId id = Objects.requireNonNull(RequestId.parse("", "first".getBytes(UTF_8)));
        KvObject list = SampleVolumes.object(storage, key(QUORUM, "list"));
        ClientReply found = new Receipts(list, Hlc.millis(list.highestHlc())).find(id, request(QUORUM, "RPUSH list z"));
        assertThat(((ClientReply.Answered) Objects.requireNonNull(found)).answer())
                .isEqualTo(Answer.integer(3));
        assertThat(run(request(LED, "RPUSH list z").withId(id))).isEqualTo("3");
    }

    private String ask(int bucket, String line) {
        return run(request(bucket, line));
    }

    private String run(ClientRequest request) {
        long revision = SampleVolumes.object(storage, request.key()).highestHlc();
        var times = new Programs.Times(revision + 1, Hlc.millis(revision + 1), revision, 0);
        Host host = Host.of(settings(request.key().baseBucket()));
        var done = SampleVolumes.run(storage, request, times, host);
        return text(((ClientReply.Answered) done.reply()).answer());
    }

    private ClientRequest request(int bucket, String line) {
        Words words = Words.of(line.split(" ", -1));
        Key key = key(bucket, words.text(1));
        return new ClientRequest(
                key,
                new Operation.Call(words, List.of(key), false, Grant.ALL),
                new Levels(1, 1, Durability.FSYNC, 1),
                null,
                0,
                1_000);
    }

    private Key key(int bucket, String name) {
        return new Key(settings(bucket).keyNumber(bucket), name.getBytes(UTF_8));
    }

    private BucketSettings settings(int bucket) {
        return Objects.requireNonNull(new FoundingDocument(storage).load())
                .document()
                .buckets()
                .get(bucket);
    }

    private static String numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).collect(Collectors.joining(" "));
    }

    private static String text(Answer answer) {
        if (answer instanceof Answer.Array(List<Answer> elements)) {
            return elements.stream().map(SixthFormatIT::text).collect(Collectors.joining(" "));
        }
        return answer instanceof Answer.Int(long value)
                ? Long.toString(value)
                : new String(((Answer.Bulk) answer).bytes(), UTF_8);
    }
}
