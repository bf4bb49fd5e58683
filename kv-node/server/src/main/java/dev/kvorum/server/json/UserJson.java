package dev.kvorum.server.json;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.PasswordHash;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command.PutUser;
import java.util.OptionalLong;

/** Reads and writes users for the admin API. Neither a password nor its hash is ever written. */
public final class UserJson {

    private UserJson() {}

    /** Reads the body of {@code PUT /admin/v1/users/{name}}, and hashes its password. Throws {@link InvalidJson}. */
    public static PutUser put(String name, byte[] json, String salt, long clusterMs) {
        requireJson(json);
        return CommandJson.read(json, fields -> {
            User user = new User(
                    name,
                    rights(fields),
                    fields.has("password") ? PasswordHash.ofNew(salt, fields.text("password")) : null,
                    fields.has("certificateName") ? fields.text("certificateName") : null,
                    fields.has("owner") ? fields.text("owner") : "");
            boolean overlaps = fields.has("overlapMs");
            return new PutUser(
                    user, clusterMs, overlaps ? OptionalLong.of(fields.number("overlapMs")) : OptionalLong.empty());
        });
    }

    /** The parser quotes what it cannot read, and that may be a password without its quotation marks. */
    private static void requireJson(byte[] json) {
        try {
            JsonDocument.tree(json);
        } catch (InvalidJson invalid) {
            throw new InvalidJson(invalid.detail().replaceFirst("(?s): .*", ""));
        }
    }

    private static Rights rights(JsonFields fields) {
        String bucket = fields.text("defaultBucket");
        return new Rights(
                bucket,
                fields.has("rights")
                        ? fields.objects("rights", UserJson::right)
                        : Rights.on(bucket).onKeys(),
                fields.has("admin") ? AdminRole.parse(fields.text("admin")) : AdminRole.NONE,
                fields.has("requestsPerSecondPerNode") ? fields.integer("requestsPerSecondPerNode") : 0);
    }

    private static Right right(JsonFields fields) {
        Right right = new Right(
                fields.text("bucket"),
                fields.has("prefix") ? fields.text("prefix") : "",
                fields.texts("allow", Access::parse));
        fields.end();
        return right;
    }

    public static byte[] one(User user, long revision) {
        return fields(user, revision, new JsonText().beginObject()).endObject().toBytes();
    }

    /** All users, each with the ends of its former passwords that still count. */
    public static byte[] all(Users users, long clusterMs) {
        JsonText json = new JsonText().beginObject().name("users").beginArray();
        for (Account account : users.accounts()) {
            fields(account.user(), account.revision(), json.beginObject());
            json.name("formerPasswordsEndMs").beginArray();
            account.former().stream()
                    .filter(former -> former.endsMs() > clusterMs)
                    .forEach(former -> json.value(former.endsMs()));
            json.endArray().endObject();
        }
        return json.endArray().endObject().toBytes();
    }

    private static JsonText fields(User user, long revision, JsonText json) {
        Rights rights = user.rights();
        json.field("name", user.name()).field("revision", revision);
        json.field("defaultBucket", rights.defaultBucket()).name("rights").beginArray();
        for (Right right : rights.onKeys()) {
            json.beginObject().field("bucket", right.bucket()).field("prefix", right.prefix());
            json.name("allow").beginArray();
            right.allowed().forEach(access -> json.value(access.word()));
            json.endArray().endObject();
        }
        json.endArray().field("admin", rights.admin().word());
        json.field("requestsPerSecondPerNode", rights.requestsPerSecondPerNode());
        json.name("hasPassword").raw(String.valueOf(user.password() != null));
        return json.field("certificateName", user.certificateName()).field("owner", user.owner());
    }
}
