package dev.kvorum.server.resp.command;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.value.RequestLevels;

/** Commands that choose the bucket and the levels of a connection. */
final class BucketCommands {

    private static final int MAX_NAME_CHARACTERS = 64;

    private final KeyCommands keys;

    BucketCommands(KeyCommands keys) {
        this.keys = keys;
    }

    /** The name in argument 1. One that no bucket can have is made short and printable, for errors and the log. */
    static String name(Arguments arguments) {
        String name = arguments.text(1);
        return name.length() <= MAX_NAME_CHARACTERS && name.chars().allMatch(c -> c > ' ' && c < 127)
                ? name
                : arguments.shown(1);
    }

    /** The name holds even if it is refused, so that pipelined commands fail too, and reach no other bucket. */
    void bucket(RespConnection connection, Arguments arguments) {
        String name = name(arguments);
        connection.session().select(name, BucketSettings.NO_DATABASE);
        connection.session().use(name);
        Permissions.requireAny(name, "bucket " + name, connection, arguments);
        connection.session().select(name, keys.bucket(connection).settings().database());
        connection.reply(Reply.OK);
    }

    /** Clients send {@code SELECT 0} unasked, so it must leave a user in its default bucket. */
    void select(RespConnection connection, Arguments arguments) {
        long number = arguments.number(1);
        String name = null;
        if (number != 0) {
            CurrentRing.Bucket bucket = keys.founded().database(number);
            if (bucket == null) {
                throw new Refusal("ERR DB index is out of range; no bucket has database: " + number);
            }
            name = bucket.name();
            Permissions.requireAny(name, "database " + number, connection, arguments);
        }
        connection.session().select(name, (int) number);
        connection.reply(Reply.OK);
    }

    void level(RespConnection connection, Arguments arguments) {
        NamedOptions named = new NamedOptions(arguments, 1);
        RequestLevels chosen =
                named.levels(RequestLevels.NOTHING, keys.founded().ring().factor());
        named.end("");
        CurrentRing.Bucket bucket = KeyCommands.bucketOf(connection, keys.founded());
        if (bucket != null) {
            chosen.check(bucket);
        }
        connection.session().setLevels(chosen);
        connection.reply(Reply.OK);
    }
}
