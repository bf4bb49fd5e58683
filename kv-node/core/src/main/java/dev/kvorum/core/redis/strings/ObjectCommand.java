package dev.kvorum.core.redis.strings;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.version.Kind;
import java.util.List;

/** {@code OBJECT}, which shows how a value is kept. */
final class ObjectCommand {

    static final Spec SPEC = Spec.Group.GENERIC
            .read("OBJECT", -2, "Shows a value's encoding.", ObjectCommand::run)
            .on(KeyPlaces.range(2, 2))
            .needing(Feature.EXTENDED_COMMANDS);

    private static final List<String> SUBCOMMANDS = List.of("ENCODING", "FREQ", "IDLETIME", "REFCOUNT", "HELP");

    private static final Answer HELP =
            Answer.array("""
            OBJECT <subcommand> [<key>]. Subcommands are:
            ENCODING <key>
                Return Redis's name for the general encoding of the value's type. Small values have no other.
            FREQ <key>
                Fail, because accesses are not counted.
            IDLETIME <key>
                Return 0 within a second of a write. Fail later, because the times of reads are not recorded.
            REFCOUNT <key>
                Return 1, because keys never share a value.
            HELP
                Print this help.
            """.lines().<Answer>map(Answer.Status::new).toList());

    private static final Answer NO_FREQUENCY = Answer.error(
            "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Kvorum has no such policy.");

    /** The time since the last write would let a script that deletes idle keys delete those that are only read. */
    private static final Answer NO_IDLE_TIME = Answer.error("ERR idle time not tracked, because Kvorum does not record"
            + " when a key is read: to remove unused keys, renew an expiry with GETEX, or give the bucket maxBytes");

    private ObjectCommand() {}

    private static Answer run(Keyspace keyspace, Words words) {
        String subcommand = words.option(1);
        if (!SUBCOMMANDS.contains(subcommand)) {
            throw new CommandError("ERR unknown subcommand '" + words.text(1) + "'. Try OBJECT HELP.");
        }
        if (words.size() != (subcommand.equals("HELP") ? 2 : 3)) {
            throw CommandError.arity("object|" + subcommand);
        }
        if (subcommand.equals("HELP")) {
            return HELP;
        }
        byte[] key = words.get(2);
        if (!keyspace.exists(key)) {
            return Answer.NIL;
        }
        return switch (subcommand) {
            case "ENCODING" -> Answer.bulk(encodingOf(keyspace.kind(key)));
            case "IDLETIME" -> keyspace.nowMs() - keyspace.writtenAtMs(key) < 1_000 ? Answer.ZERO : NO_IDLE_TIME;
            case "REFCOUNT" -> Answer.ONE;
            default -> NO_FREQUENCY;
        };
    }

    /** What Redis shows if its thresholds for compact encodings are 0, which is how {@code CONFIG GET} shows them. */
    private static String encodingOf(Kind kind) {
        return switch (kind) {
            case BYTES, JSON, COUNTER, CHUNKED, WITHHELD, TOMBSTONE -> "raw";
            case LIST -> "quicklist";
            case MAP, SET -> "hashtable";
            case SORTED_SET -> "skiplist";
            case STREAM -> "stream";
        };
    }
}
