package dev.kvorum.server.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Receipts;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.leader.journal.KeptJournal;
import dev.kvorum.core.request.Change;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.StoreNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume in version 5 of the on-disk format. The sample was copied from a running node of
 * three, just after writes with ids to a quorum bucket and a leader bucket.
 */
class FifthFormatIT {

    private static final Key IN_QUORUM = new Key(0, "counter".getBytes(UTF_8));
    private static final Key LED = new Key(1, "counter".getBytes(UTF_8));
    private static final Operation ADD = new Operation.Add(5);

    @AutoClose
    private NodeStorage storage;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        storage = SampleVolumes.open("/fifth-format.zip", 5, "node-0", directory);
    }

    @Test
    void receiptsInASiblingStillAnswerTheirRetries() {
        var put =
                new Operation.Put(Kind.BYTES, Change.CONTENT_TYPE, "40".getBytes(UTF_8), Expiry.NEVER, Condition.NONE);
        Sibling previous = retry("kv1:0123456789abcdef:7:7", new Operation.WithPrevious(put))
                .previous();

        assertThat(FirstReleaseIT.objects(storage).get("0/counter")).endsWith(" 41");
        assertThat(retry("first", ADD).number()).isEqualTo(5);
        assertThat(Objects.requireNonNull(previous).value()).asString(UTF_8).isEqualTo("5");
    }

    @Test
    void leaderBucketKeepsItsSettingsItsObjectAndItsReceipt() {
        long revision = object(LED).highestHlc();
        var times = new Programs.Times(revision + 1, Hlc.millis(revision + 1), revision, 0);
        var retry = SampleVolumes.run(storage, request(LED, "first", ADD), times, Host.PLAIN);

        assertThat(Objects.requireNonNull(new FoundingDocument(storage).load())
                        .document()
                        .buckets())
                .contains(BucketSettings.led("locks").withDatabase(1));
        assertThat(object(LED).siblings()).extracting(Sibling::dot).containsExactly(new Dot(0, revision));
        assertThat(retry.changed()).isEmpty();
        assertThat(retry.reply().revision()).isEqualTo(revision);
    }

    @Test
    void journalHoldsTheObjectAndItsReceipt() throws IOException {
        List<Note> notes = new StoreNotes(storage).read(Note.Range.of(Note.JOURNAL), new PageLimits(64, 100_000));

        assertThat(notes.stream()
                        .map(note -> KeptJournal.read(List.of(note)).journal())
                        .flatMap(journal -> journal.objects().stream()))
                .hasSize(2)
                .allMatch(stored -> stored.object().equals(object(stored.key())));
    }

    private Result retry(String id, Operation operation) {
        KvObject object = object(IN_QUORUM);
        ClientRequest request = request(IN_QUORUM, id, operation);
        ClientReply reply = new Receipts(object, Hlc.millis(object.highestHlc()))
                .find(Objects.requireNonNull(request.id()), request);
        return ((ClientReply.Written) Objects.requireNonNull(reply)).result();
    }

    private static ClientRequest request(Key key, String id, Operation operation) {
        return new ClientRequest(key, operation, new Levels(2, 2, Durability.FSYNC, 1), null, 0, 1_000)
                .withId(RequestId.parse("", id.getBytes(UTF_8)));
    }

    private KvObject object(Key key) {
        return KvObject.decode(((Read.Found) storage.getBlocking(key.slot(), key.bucket(), key.bytes())).value());
    }
}
