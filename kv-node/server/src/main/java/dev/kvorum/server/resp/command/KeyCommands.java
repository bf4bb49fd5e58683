package dev.kvorum.server.resp.command;

import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.keys.ListingCommands;
import dev.kvorum.core.redis.strings.PlainCommand;
import dev.kvorum.core.redis.strings.Total;
import dev.kvorum.core.redis.strings.Translation;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.BucketName;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.connection.Shape;
import dev.kvorum.server.resp.pubsub.BlockedCall;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the bucket of a command, and submits the operations of a {@link PlainCommand}. Unlike in Redis Cluster, its
 * keys may be in different slots. Other commands of the home's table go to the home as they are.
 */
record KeyCommands(NodeView node) {

    CurrentRing founded() {
        CurrentRing founded = node.founded();
        if (founded == null) {
            String reason = node.standing().reason();
            throw new Refusal(
                    "LOADING starting " + (reason == null ? "this node is not part of a cluster yet" : reason));
        }
        return founded;
    }

    /** The bucket that holds the keys of the present command. */
    CurrentRing.Bucket bucket(RespConnection connection) {
        CurrentRing.Bucket bucket = bucketOf(connection, founded());
        if (bucket == null) {
            CurrentRing.Bucket meant = connection.choices().meant(founded());
            if (meant != null && connection.choices().isBarred(meant.number())) {
                throw new Refusal(connection
                        .choices()
                        .barredFrom(meant.name(), connection.client().command()));
            }
            BucketName name = connection.choices().named(founded());
            throw new Refusal("ERR bucket_unknown there is no bucket " + name + "; " + name.remedy("create it"));
        }
        return bucket;
    }

    /** Like {@link #bucket}, but null if the bucket does not exist. */
    static CurrentRing.@Nullable Bucket bucketOf(RespConnection connection, CurrentRing founded) {
        return connection.choices().bucket(founded);
    }

    Command.Handler handler(Spec spec, PlainCommand command) {
        return (connection, arguments) -> {
            Translation translation = command.translate(arguments);
            if (translation.showsValue() && spec.use() == Spec.Use.WRITE) {
                Permissions.require(Need.READ_AND_WRITE, spec.places(), connection, arguments);
            }
            CurrentRing.Bucket bucket = bucket(connection);
            Refusal.throwIfAny(translation.sizeError(arguments, bucket.maxPairBytes()));
            Operation first = arguments.withLargeValue(translation.operation(arguments, 0));
            Total total = translation.total();
            if (total == null) {
                Shape shape = Shape.of(translation.shapeWithin(bucket.maxPairBytes() - arguments.length(1)));
                connection.session().submit(bucket, arguments.bytes(1), first, shape);
            } else if (connection.session().admit(bucket, first)) {
                // Most commands of a flood are refused, so the arguments are copied only after the gate's admission.
                byte[][] keys = new byte[translation.keys(arguments)][];
                Operation[] operations = new Operation[keys.length];
                Arrays.setAll(keys, key -> arguments.bytes(translation.place(key)));
                Arrays.setAll(
                        operations,
                        key -> key == 0 ? first : arguments.withLargeValue(translation.operation(arguments, key)));
                connection.session().submitAll(bucket, total, keys, operations);
            }
        };
    }

    Command.Handler handler(Spec spec) {
        return spec.body() instanceof PlainCommand plain
                ? handler(spec, plain)
                : (connection, arguments) -> run(connection, spec, arguments.words(connection));
    }

    /** For a command that lists keys. After {@code MULTI} it is a step of the program, which must reach them all. */
    Command.Handler listing(String name, Command.Handler alone) {
        Spec spec = Objects.requireNonNull(Specs.inPrograms(name));
        return (connection, arguments) -> {
            if (!connection.session().isQueueing()) {
                alone.run(connection, arguments);
            } else if (bucket(connection).oneSlot()) {
                require(Feature.EXTENDED_COMMANDS, name);
                run(connection, spec, arguments.words(connection));
            } else if (bucket(connection).crossSlot()) {
                require(Feature.LISTING_ACROSS_SLOTS, name);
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
            BlockedCall.run(connection, node, bucket(connection), spec, words);
        } else {
            connection.session().call(bucket(connection), spec, words);
        }
    }

    CurrentRing.Bucket bucketOfChannels(RespConnection connection) {
        require(Feature.REDIS, "pub/sub");
        return bucket(connection);
    }

    private void require(Feature feature, String command) {
        if (!founded().has(feature)) {
            throw new Refusal(founded().awaitsFirstLevel() ? ErrorLines.NEW_CLUSTER : feature.refusalOf(command));
        }
    }
}
