package dev.kvorum.server.resp.tools.monitor;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Rights;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.RespConnection;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which commands a monitor's user may see.
 *
 * @param rights null for an anonymous client, which may read every bucket that is not private
 */
record Viewer(String user, @Nullable Rights rights) {

    /** Redis hides these too. Their arguments may be passwords that were meant for a Redis server. */
    private static final Set<String> HIDDEN = Set.of("acl", "config", "monitor");

    private static final Set<String> OF_TRANSACTIONS = Set.of("multi", "exec", "discard", "unwatch");

    /** {@code target} is the bucket of the command, or null if it does not exist. */
    boolean maySee(RespConnection sender, CurrentRing.@Nullable Bucket target, Command command, Arguments arguments) {
        if (HIDDEN.contains(command.name())) {
            return false;
        }
        if (rights == null) {
            return sender.admission().visitor().user() == null || (isOpen(target, sender) && !isBucketChoice(command));
        }
        String bucket = target == null ? null : target.name();
        if (isAboutTheConnection(command)) {
            return sender.admission().userName().equals(user)
                    || (OF_TRANSACTIONS.contains(command.name())
                            && bucket != null
                            && rights.allowsAll(Access.READ, bucket));
        }
        if (bucket == null) {
            return false;
        }
        if (rights.allowsAll(Access.READ, bucket)) {
            return true;
        }
        int[] places = rights.hasAnyOn(bucket) ? namesIn(command, arguments) : new int[0];
        return places.length > 0
                && IntStream.of(places).allMatch(at -> arguments.isAllowed(at, Access.READ, rights, bucket));
    }

    private static boolean isOpen(CurrentRing.@Nullable Bucket bucket, RespConnection sender) {
        CurrentRing founded = sender.choices().founded();
        return bucket != null && founded != null && !founded.isPrivate(bucket.number());
    }

    /** It may name a private bucket, while the connection is still in an open one. */
    private static boolean isBucketChoice(Command command) {
        return command.name().equals("kv.bucket");
    }

    private static boolean isAboutTheConnection(Command command) {
        Need need = command.needs().alone();
        return (need == Need.NOTHING || need == Need.LOGIN) && !command.group().equals("pubsub");
    }

    /** The places of all keys or channels of the command; none if its other arguments may name further ones. */
    private static int[] namesIn(Command command, Arguments arguments) {
        String name = command.name();
        if (name.endsWith("publish")) {
            return new int[] {1};
        }
        if (name.endsWith("subscribe")) {
            return IntStream.range(1, arguments.count()).toArray();
        }
        return command.group().equals("scripting") || name.startsWith("sort")
                ? new int[0]
                : arguments.places(command.keys());
    }
}
