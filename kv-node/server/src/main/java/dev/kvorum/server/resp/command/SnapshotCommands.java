package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.User;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.redis.Sizes;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.snapshot.Snapshot;
import dev.kvorum.server.resp.tools.snapshot.Snapshots;
import dev.kvorum.server.resp.wire.Refusal;
import java.util.List;

/** {@code KV.SNAPSHOT}, by which an export reads one moment of a bucket. It needs the same rights as a live read. */
record SnapshotCommands(KeyCommands keys, Snapshots snapshots) {

    static final String NAME = "kv.snapshot";
    static final Needs NEEDS = Needs.of(Need.LIST).with(Need.LIST, "begin", "await", "page", "read");

    /** Each reads at most the one key that it names. */
    private static final List<String> READS = List.of("""
            FUNCTION GETRANGE HPEXPIRETIME HSCAN LINDEX LLEN LRANGE PEXPIRETIME SSCAN STRLEN TIME TYPE XINFO XPENDING
            XRANGE ZSCAN""".split("\\s", -1));

    void run(RespConnection connection, Arguments arguments) {
        String subcommand = arguments.word(1);
        int count = arguments.count();
        CurrentRing.Bucket bucket = keys.bucket(connection);
        if (subcommand.equals("begin") && count == 4 && arguments.word(2).matches("one|all")) {
            requireLevel();
            List<CurrentRing.Bucket> databases = arguments.word(2).equals("all") ? bucket.databases() : List.of(bucket);
            snapshots.begin(
                    connection, new Snapshot.Subject(databases, arguments.key(3)), readable(connection, bucket));
        } else if (subcommand.equals("await") && count == 2) {
            snapshots.await(connection, bucket);
        } else if (subcommand.equals("page") && count == 3) {
            snapshots.page(connection, bucket, arguments.number(2), readable(connection, bucket));
        } else if (subcommand.equals("read") && count > 3) {
            read(connection, bucket, arguments.number(2), arguments.behind(3));
        } else {
            throw NEEDS.refusal(arguments);
        }
    }

    /** A snapshot stores nothing, so it need not wait for the hour in which an upgrade can be rolled back. */
    private void requireLevel() {
        CurrentRing founded = keys.founded();
        boolean areUpdated = founded.state().nodes().values().stream()
                .filter(NodeEntry::isCurrent)
                .allMatch(node -> node.featureLevel() >= Feature.SNAPSHOTS.level());
        if (!founded.has(Feature.SNAPSHOTS) && !(areUpdated && founded.has(Feature.CROSS_SLOT))) {
            throw new Refusal(
                    founded.awaitsFirstLevel()
                            ? "LOADING starting the cluster is new, and waits for all its nodes"
                            : "ERR nodes_too_old all nodes must support feature level " + Feature.SNAPSHOTS.level());
        }
    }

    private void read(RespConnection connection, CurrentRing.Bucket bucket, long database, Arguments command) {
        Words words = command.words(connection);
        Spec spec = READS.contains(words.name()) ? Specs.inPrograms(words.name()) : null;
        if (spec == null || !spec.accepts(words) || (words.is(0, "FUNCTION") && !words.is(1, "LIST"))) {
            throw Refusal.syntax("a snapshot is read with " + String.join(", ", READS));
        }
        if (!words.is(0, "FUNCTION") && !words.is(0, "TIME")) {
            Permissions.require(Need.READ, spec.places(), connection, command);
        }
        byte[] key = spec.keys(words).stream().findFirst().orElse(null);
        Refusal.throwIfAny(key == null ? null : Sizes.keyError(key.length));
        snapshots.read(connection, bucket, database, key, words);
    }

    private static List<byte[]> readable(RespConnection connection, CurrentRing.Bucket bucket) {
        User user = connection.admission().visitor().user();
        return user == null ? Grant.ALL.readable() : user.rights().prefixes(Access.READ, bucket.name());
    }
}
