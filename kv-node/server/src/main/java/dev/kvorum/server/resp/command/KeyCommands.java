package dev.kvorum.server.resp.command;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.strings.Expiries;
import dev.kvorum.core.redis.strings.SetOptions;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.version.Kind;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.KeyShape;
import dev.kvorum.server.resp.connection.ManyKeysReply;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Refusal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Commands that read and write values. Unlike in Redis Cluster, the keys of one may be in different slots. */
final class KeyCommands {

    static final Operation READ = new Operation.Read();
    static final Operation DELETE = new Operation.Delete(Condition.NONE);

    private static final String CONTENT_TYPE = "application/octet-stream";
    private static final Condition ABSENT = new Condition.Absent();

    private final NodeView node;

    KeyCommands(NodeView node) {
        this.node = node;
    }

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
            throw new Refusal("ERR bucket_unknown there is no bucket "
                    + connection.session().bucketName() + "; create it");
        }
        return bucket;
    }

    /** Like {@link #bucket}, but null if the bucket does not exist. */
    static CurrentRing.@Nullable Bucket bucketOf(RespConnection connection, CurrentRing founded) {
        String name = connection.session().bucketName();
        return name == null ? founded.database(0) : founded.bucket(name);
    }

    void get(RespConnection connection, Arguments arguments) {
        one(connection, arguments, READ, KeyShape.VALUE);
    }

    void strlen(RespConnection connection, Arguments arguments) {
        one(connection, arguments, READ, KeyShape.LENGTH);
    }

    void type(RespConnection connection, Arguments arguments) {
        one(connection, arguments, READ, KeyShape.TYPE);
    }

    void getdel(RespConnection connection, Arguments arguments) {
        one(connection, arguments, DELETE, KeyShape.VALUE);
    }

    void mget(RespConnection connection, Arguments arguments) {
        many(connection, arguments, READ, ManyKeysReply.Total.VALUES);
    }

    void exists(RespConnection connection, Arguments arguments) {
        many(connection, arguments, READ, ManyKeysReply.Total.LIVE);
    }

    void del(RespConnection connection, Arguments arguments) {
        many(connection, arguments, DELETE, ManyKeysReply.Total.LIVE);
    }

    void set(RespConnection connection, Arguments arguments) {
        SetOptions options =
                arguments.count() == 3 ? SetOptions.PLAIN : SetOptions.of(arguments, System.currentTimeMillis());
        if (options.answersOld()) {
            Permissions.require(Need.READ_AND_WRITE, KeyPlaces.ONE, connection, arguments);
        }
        KeyShape shape = options.answersOld() ? KeyShape.VALUE : KeyShape.OK_OR_NULL;
        put(connection, arguments, 2, options.expiry(), options.condition(), shape);
    }

    void setnx(RespConnection connection, Arguments arguments) {
        put(connection, arguments, 2, Expiry.NEVER, ABSENT, KeyShape.ONE_IF_MET);
    }

    void setex(RespConnection connection, Arguments arguments) {
        Expiry expiry = Expiries.positive("ex", arguments, 2, System.currentTimeMillis());
        put(connection, arguments, 3, expiry, Condition.NONE, KeyShape.OK_OR_NULL);
    }

    void psetex(RespConnection connection, Arguments arguments) {
        Expiry expiry = Expiries.positive("px", arguments, 2, System.currentTimeMillis());
        put(connection, arguments, 3, expiry, Condition.NONE, KeyShape.OK_OR_NULL);
    }

    void getset(RespConnection connection, Arguments arguments) {
        put(connection, arguments, 2, Expiry.NEVER, Condition.NONE, KeyShape.VALUE);
    }

    void mset(RespConnection connection, Arguments arguments) {
        if (arguments.count() % 2 == 0) {
            throw new Refusal("ERR wrong number of arguments for 'mset' command");
        }
        CurrentRing.Bucket bucket = bucket(connection);
        for (int key = 1; key < arguments.count(); key += 2) {
            arguments.checkPair(key, bucket);
        }
        // Most commands of a flood are refused, so their arguments are copied only when the gate has admitted them.
        Operation first = plainPut(arguments.bytes(2));
        if (!connection.session().admit(bucket, first)) {
            return;
        }
        byte[][] keys = new byte[arguments.count() / 2][];
        Operation[] writes = new Operation[keys.length];
        Arrays.setAll(keys, i -> arguments.bytes(2 * i + 1));
        Arrays.setAll(writes, i -> i == 0 ? first : plainPut(arguments.bytes(2 * i + 2)));
        connection.session().submitAll(bucket, ManyKeysReply.Total.OK, keys, writes);
    }

    private static Operation plainPut(byte[] value) {
        return new Operation.Put(Kind.BYTES, CONTENT_TYPE, value, Expiry.NEVER, Condition.NONE);
    }

    void one(RespConnection connection, Arguments arguments, Operation operation, KeyShape shape) {
        CurrentRing.Bucket bucket = bucket(connection);
        connection.session().submit(bucket, arguments.key(1), shownAs(shape, operation), shape);
    }

    private static Operation shownAs(KeyShape shape, Operation operation) {
        return operation instanceof Operation.Write write && shape.equals(KeyShape.VALUE)
                ? new Operation.WithPrevious(write)
                : operation;
    }

    private void put(
            RespConnection connection,
            Arguments arguments,
            int valueAt,
            Expiry expiry,
            Condition condition,
            KeyShape shape) {
        CurrentRing.Bucket bucket = bucket(connection);
        byte[] key = arguments.key(1);
        byte[] value = arguments.value(valueAt, key.length, bucket);
        Operation put = new Operation.Put(Kind.BYTES, CONTENT_TYPE, value, expiry, condition);
        connection.session().submit(bucket, key, shownAs(shape, put), shape);
    }

    private void many(RespConnection connection, Arguments arguments, Operation operation, ManyKeysReply.Total total) {
        CurrentRing.Bucket bucket = bucket(connection);
        for (int key = 1; key < arguments.count(); key++) {
            arguments.checkKey(key);
        }
        if (!connection.session().admit(bucket, operation)) {
            return;
        }
        byte[][] keys = new byte[arguments.count() - 1][];
        Operation[] operations = new Operation[keys.length];
        Arrays.setAll(keys, i -> arguments.bytes(i + 1));
        Arrays.fill(operations, operation);
        connection.session().submitAll(bucket, total, keys, operations);
    }
}
