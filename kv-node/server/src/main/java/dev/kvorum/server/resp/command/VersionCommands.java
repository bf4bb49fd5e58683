package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.User;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.redis.strings.StoredString;
import dev.kvorum.core.redis.strings.Translation;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.version.ContextToken;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.connection.Shape;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.server.value.Etag;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.web.Refused;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code KV.GET}, {@code KV.PUT} and {@code KV.DEL}: what HTTP offers for one key, with the same rights and tokens. */
record VersionCommands(KeyCommands keys) {

    private static final List<String> OF_READ =
            List.of("value", "context", "siblings", "type", "ttl", "types", "etag", "revision", "replicas");
    private static final List<String> OF_WRITE =
            List.of("context", "etag", "revision", "existed", "replicas", "zones", "durability", "sloppy");

    private record OfRead(Target target) implements Shape {
        @Override
        public Reply of(ClientReply answer) {
            ClientReply.Value read = (ClientReply.Value) answer;
            List<Sibling> values = target.values(read);
            // The command's export reads this number.
            String siblings = values.size() > 1 ? "; it has " + values.size() + " siblings" : "";
            return values.stream().allMatch(value -> value.kind().isAnyString())
                    ? found(target, read)
                    : Reply.error(CommandError.wrongType().line() + siblings);
        }

        @Override
        public boolean showsValue() {
            return true;
        }
    }

    void get(RespConnection connection, Arguments arguments) {
        NamedOptions named = new NamedOptions(arguments, 2);
        Target target = target(connection, arguments, named);
        named.end("CONTEXT, ");
        connection.session().submit(target.bucket(), target.key(), Translation.READ, new OfRead(target));
    }

    void put(RespConnection connection, Arguments arguments) {
        arguments.checkPair(1, keys.bucket(connection));
        NamedOptions named = new NamedOptions(arguments, 3);
        String given = named.text("type");
        String type = given != null ? ContentTypes.toStore(List.of(given)) : ContentTypes.OCTETS;
        long ttlMs = named.millis("ttl", Expiry.MAX_MS);
        Expiry expiry = ttlMs == 0 ? Expiry.NEVER : new Expiry.After(ttlMs);
        Condition condition = condition(named, named.flag("nx"));
        byte[] value = arguments.bytes(2);
        Kind kind = arguments.isLarge(2) ? Kind.CHUNKED : ContentTypes.kindOf(type, value);
        write(connection, arguments, named, new Operation.Put(kind, type, value, expiry, condition));
    }

    void del(RespConnection connection, Arguments arguments) {
        NamedOptions named = new NamedOptions(arguments, 2);
        write(connection, arguments, named, new Operation.Delete(condition(named, false)));
    }

    private void write(RespConnection connection, Arguments arguments, NamedOptions named, Operation.Write write) {
        if (!(write.condition() instanceof Condition.None)) {
            Permissions.require(Need.READ_AND_WRITE, KeyPlaces.ONE, connection, arguments);
        }
        Target target = target(connection, arguments, named);
        connection
                .choices()
                .use(options -> options.withId(connection.admission().visitor().user(), named.bytes("idem")));
        named.end((write instanceof Operation.Put ? "TYPE, TTL, NX, " : "") + "XX, IFMATCH, CONTEXT, IDEM, ");
        Shape shape = answer -> answer instanceof ClientReply.ConditionFailed unmet
                ? Reply.error(ErrorLines.of(Target.problem(write, unmet)))
                : written(target, write, (ClientReply.Written) answer);
        connection.session().submit(target.bucket(), target.key(), write, shape);
    }

    /** Finds the key, and gives the session the command's levels and context. */
    private Target target(RespConnection connection, Arguments arguments, NamedOptions named) {
        CurrentRing.Bucket bucket = keys.bucket(connection);
        byte[] key = arguments.key(1);
        User user = connection.admission().visitor().user();
        Target target = new Target(bucket, key, user == null || user.rights().allows(Access.READ, bucket.name(), key));
        int factor = keys.founded().ring().factor();
        ContextToken context = target.parseContext(named.text("context"), "CONTEXT");
        connection
                .choices()
                .use(options ->
                        options.with(named.levels(options.chosen(), factor)).withContext(context));
        return target;
    }

    private static Condition condition(NamedOptions named, boolean ifAbsent) {
        String etag = named.text("ifmatch");
        boolean ifPresent = named.flag("xx");
        if ((ifAbsent && ifPresent) || (etag != null && (ifAbsent || ifPresent))) {
            throw Refused.badRequest("NX, XX and IFMATCH exclude each other");
        }
        if (etag != null) {
            return Etag.condition(etag, "IFMATCH");
        }
        return ifAbsent ? new Condition.Absent() : ifPresent ? new Condition.Present() : Condition.NONE;
    }

    private static Reply found(Target target, ClientReply.Value read) {
        List<Sibling> live = target.values(read);
        List<Sibling> several = live.size() > 1 ? live : List.of();
        Sibling newest = live.isEmpty() ? null : live.getFirst();
        return Reply.map(
                OF_READ,
                List.of(
                        Reply.of(StoredString.at(target.named(), StoredString.answer(newest))),
                        Reply.bulk(target.context(read.object(), read.nowHlcMs())),
                        Reply.array(several.stream()
                                .map(each -> Reply.bulk(each.value()))
                                .toList()),
                        newest == null ? Reply.NOTHING : type(newest),
                        Reply.of(KeyShape.TTL_MS.of(newest, read.nowHlcMs(), null)),
                        Reply.array(several.stream().map(VersionCommands::type).toList()),
                        newest == null || !target.hasVersion(read)
                                ? Reply.NOTHING
                                : Reply.bulk(Etag.of(read.object().digest())),
                        Reply.number(target.revision(read)),
                        Reply.number(read.achieved().replicas())));
    }

    private static Reply type(Sibling value) {
        return Reply.bulk(ContentTypes.ofString(value).getBytes(StandardCharsets.ISO_8859_1));
    }

    private static Reply written(Target target, Operation write, ClientReply.Written written) {
        Achieved achieved = written.achieved();
        String etag = target.etag(write, written);
        return Reply.map(
                OF_WRITE,
                List.of(
                        target.hasVersion(written) ? Reply.bulk(target.context(written)) : Reply.NOTHING,
                        etag != null ? Reply.bulk(etag) : Reply.NOTHING,
                        Reply.number(target.revision(written)),
                        Reply.number(written.result().existed() ? 1 : 0),
                        Reply.number(achieved.replicas()),
                        Reply.number(achieved.zones()),
                        Reply.bulk(achieved.durability() == Durability.FSYNC ? "fsync" : "os"),
                        Reply.number(achieved.repair() == Achieved.Repair.HINTED ? 1 : 0)));
    }
}
