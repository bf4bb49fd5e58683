package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Refusal;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;

/** Checks the {@link Need} of a command against the rights of its user, before any part of it is carried out. */
final class Permissions {

    private Permissions() {}

    /** Throws a {@link Refusal} if a right is missing. An anonymous client that was admitted has all rights. */
    static void require(Need need, KeyPlaces keys, RespConnection connection, Arguments arguments) {
        User user = connection.admission().visitor().user();
        if (user == null) {
            return;
        }
        Rights rights = user.rights();
        String bucket = Objects.requireNonNull(connection.choices().bucketName());
        boolean isAllowed = switch (need) {
            case NOTHING, LOGIN -> true;
            case LIST -> !rights.prefixes(Access.READ, bucket).isEmpty();
            case CLEAR -> !rights.prefixes(Access.WRITE, bucket).isEmpty();
            case READ -> allowsEach(Access.READ, rights, bucket, keys, arguments);
            case WRITE -> allowsEach(Access.WRITE, rights, bucket, keys, arguments);
            case READ_AND_WRITE ->
                allowsEach(Access.READ, rights, bucket, keys, arguments)
                        && allowsEach(Access.WRITE, rights, bucket, keys, arguments);
        };
        if (!isAllowed) {
            String what = need == Need.LIST || need == Need.CLEAR
                    ? (need == Need.LIST ? "read" : "write") + " any key"
                    : need.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " a key of this command";
            throw forbidden(connection, arguments.word(0), bucket, what + " in bucket " + bucket);
        }
    }

    /** Refuses a bucket on which the user has no right, whether it exists or not. */
    static void requireAny(String bucket, String shown, RespConnection connection, Arguments arguments) {
        User user = connection.admission().visitor().user();
        if (user != null && !user.rights().hasAnyOn(bucket)) {
            throw forbidden(connection, arguments.word(0), bucket, "use " + shown);
        }
    }

    private static Refusal forbidden(RespConnection connection, String action, String bucket, String what) {
        connection.admission().visitor().audit(action, bucket, "forbidden");
        return new Refusal("NOPERM forbidden user " + connection.admission().userName() + " may not " + what);
    }

    private static boolean allowsEach(
            Access access, Rights rights, String bucket, KeyPlaces keys, Arguments arguments) {
        if (keys.first() != 1 || keys.movable() != null) {
            int[] places = arguments.places(keys);
            return places.length == 0
                    ? !rights.prefixes(access, bucket).isEmpty()
                    : IntStream.of(places).allMatch(key -> arguments.isAllowed(key, access, rights, bucket));
        }
        int last = keys.last() < 0 ? arguments.count() + keys.last() : keys.last();
        for (int key = keys.first(); key <= last; key += keys.step()) {
            if (!arguments.isAllowed(key, access, rights, bucket)) {
                return false;
            }
        }
        return true;
    }
}
