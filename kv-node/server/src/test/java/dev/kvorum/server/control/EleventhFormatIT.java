package dev.kvorum.server.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 11 of the on-disk format. Database 7 of the sample's Redis bucket has
 * a paged stream with a consumer group, a paged hash in which half of the fields expire, and a HyperLogLog.
 */
class EleventhFormatIT {

    private static final long NOW_MS = Instant.parse("2100-01-01T00:00:00Z").toEpochMilli();
    private static final long EXPIRY_MS = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

    @TempDir
    Path directory;

    @Test
    void databasesGroupsAndFieldExpiriesAreRead() throws IOException {
        try (NodeStorage storage = SampleVolumes.open("/eleventh-format.zip", 11, "n0", directory)) {
            BucketSettings bucket =
                    SampleVolumes.authority(storage, "n0").buckets().getFirst();
            var first = new Database(storage, bucket, 0);
            var seventh = new Database(storage, bucket, 7);

            assertThat(first.answer(NOW_MS, "STRLEN", "orders")).isEqualTo(Answer.integer(13));
            assertThat(seventh.answer(NOW_MS, "XLEN", "orders")).isEqualTo(Answer.integer(300));
            assertThat(((Answer.Array) seventh.answer(NOW_MS, "XPENDING", "orders", "packers")).elements())
                    .first()
                    .isEqualTo(Answer.integer(199));
            assertThat(seventh.answer(NOW_MS, "HPEXPIRETIME", "sessions", "FIELDS", "2", "f299", "f300"))
                    .isEqualTo(Answer.array(Answer.integer(EXPIRY_MS), Answer.integer(-1)));
            assertThat(seventh.answer(NOW_MS, "HLEN", "sessions")).isEqualTo(Answer.integer(600));
            assertThat(seventh.answer(EXPIRY_MS, "HLEN", "sessions")).isEqualTo(Answer.integer(300));
            assertThat(seventh.answer(NOW_MS, "PFCOUNT", "visitors")).isEqualTo(Answer.integer(3));
        }
    }

    private record Database(NodeStorage storage, BucketSettings bucket, int number) {

        Answer answer(long nowMs, String... command) {
            Key key = new Key(Key.inDatabase(bucket.keyNumber(0), number), command[1].getBytes(UTF_8));
            var call = new Operation.Call(Words.of(command), List.of(key), true, Grant.ALL);
            var request = new ClientRequest(key, call, new Levels(1, 1, Durability.FSYNC, 1), null, 0, 1_000);
            long revision = Hlc.next(nowMs, 0);
            var times = new Programs.Times(revision, Hlc.millis(revision), revision, 0);
            Programs.Done done = SampleVolumes.run(storage, request, times, Host.of(bucket));
            return ((ClientReply.Answered) done.reply()).answer();
        }
    }
}
