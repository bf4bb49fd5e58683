package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Refusal;
import java.util.Locale;

/** Checks the {@link Need} of a command against the rights of its user, before any part of it is carried out. */
final class Permissions {

    private Permissions() {}

    /** Throws a {@link Refusal} if a right is missing. An anonymous client that was admitted has all rights. */
    static void require(Need need, Command.Keys keys, RespConnection connection, Arguments arguments) {
        User user = connection.visitor().user();
        if (user == null) {
            return;
        }
        Rights rights = user.rights();
        boolean isAllowed = switch (need) {
            case NOTHING, LOGIN -> true;
            case LIST -> !rights.prefixes(Access.READ, rights.defaultBucket()).isEmpty();
            case READ -> allowsEach(Access.READ, rights, keys, arguments);
            case WRITE -> allowsEach(Access.WRITE, rights, keys, arguments);
            case READ_AND_WRITE ->
                allowsEach(Access.READ, rights, keys, arguments) && allowsEach(Access.WRITE, rights, keys, arguments);
        };
        if (!isAllowed) {
            connection.visitor().audit(arguments.word(0), rights.defaultBucket(), "forbidden");
            String what = need == Need.LIST
                    ? "read any key"
                    : need.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " a key of this command";
            throw new Refusal("NOPERM forbidden user " + user.name() + " may not " + what + " in bucket "
                    + rights.defaultBucket());
        }
    }

    private static boolean allowsEach(Access access, Rights rights, Command.Keys keys, Arguments arguments) {
        int last = keys.last() < 0 ? arguments.count() + keys.last() : keys.last();
        for (int key = keys.first(); key <= last; key += keys.step()) {
            if (!arguments.isAllowed(key, access, rights)) {
                return false;
            }
        }
        return true;
    }
}
