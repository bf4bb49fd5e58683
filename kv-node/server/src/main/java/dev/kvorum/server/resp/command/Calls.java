package dev.kvorum.server.resp.command;

import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.keys.ListingCommands;
import dev.kvorum.core.redis.strings.PlainCommand;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.pubsub.BlockedCall;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import java.util.Objects;

/** Sends commands of the home's table to the home as they are, unless they are plain operations. */
final class Calls {

    private final NodeView node;
    private final KeyCommands keys;

    Calls(NodeView node, KeyCommands keys) {
        this.node = node;
        this.keys = keys;
    }

    Command.Handler handler(Spec spec) {
        return spec.body() instanceof PlainCommand plain
                ? keys.handler(spec, plain)
                : (connection, arguments) -> run(connection, spec, arguments.words(connection));
    }

    /** For a command that lists keys. After {@code MULTI} it is a step of the program, which needs them in one slot. */
    Command.Handler listing(String name, Command.Handler alone) {
        Spec spec = Objects.requireNonNull(Specs.named(name)).needing(Feature.EXTENDED_COMMANDS);
        return (connection, arguments) -> {
            if (!connection.session().isQueueing()) {
                alone.run(connection, arguments);
            } else if (keys.bucket(connection).oneSlot()) {
                run(connection, spec, arguments.words(connection));
            } else {
                connection.refuse(ListingCommands.needsOneSlot(name));
            }
        };
    }

    /** Submits the command, or queues it after {@code MULTI}. */
    void run(RespConnection connection, Spec spec, Words words) {
        require(spec.feature(), spec.name());
        if (BlockedCall.waits(connection, spec, words)) {
            BlockedCall.run(connection, node, keys.bucket(connection), spec, words);
        } else {
            connection.session().call(keys.bucket(connection), spec, words);
        }
    }

    CurrentRing.Bucket bucketOfChannels(RespConnection connection) {
        require(Feature.REDIS, "pub/sub");
        return keys.bucket(connection);
    }

    private void require(Feature feature, String command) {
        if (!keys.founded().has(feature)) {
            throw new Refusal(keys.founded().awaitsFirstLevel() ? ErrorLines.NEW_CLUSTER : feature.refusalOf(command));
        }
    }
}
