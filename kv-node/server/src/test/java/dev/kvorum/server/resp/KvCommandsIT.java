package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.server.door.FakeUsers;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The {@code KV.*} commands in front of a fake store. */
class KvCommandsIT extends RespTalk {

    @Test
    void aBucketHoldsForTheConnectionOrForOneCommand() {
        assertThat(replies("KV.BUCKET orders SET k a; GET k; KV.BUCKET orders; GET k; RESET; GET k"))
                .isEqualTo("+OK $-1 +OK $1 a +RESET $-1");
    }

    @Test
    void commandsBehindARefusedBucketReachNoOther() {
        assertThat(replies("KV.BUCKET typo; SET k a")).matches("(-ERR bucket_unknown [^-]*){2}");
        assertThat(fixture.requests.last()).isNull();
    }

    @Test
    void theLevelsOfACommandGoBeforeThoseOfItsConnection() {
        String levels = "KV.LEVEL R one W ALL DURABILITY os TIMEOUT 70; KV.PUT k v W 1 ZONES 2";
        assertThat(sent(levels).levels()).isEqualTo(new Levels(1, 1, Durability.OS, 2));
        assertThat(sent(levels + "; MSET k v").levels()).isEqualTo(new Levels(1, 3, Durability.OS, 1));
        assertThat(sent(levels + "; GET k").timeoutMs()).isEqualTo(70);
        assertThat(sent(levels + "; KV.LEVEL; GET k").levels()).isEqualTo(new Levels(2, 2, Durability.FSYNC, 1));
    }

    @Test
    void contextsMakeAndResolveSiblings() {
        String unseen = context();
        replies("KV.PUT k a CONTEXT " + unseen + "; KV.PUT k b TYPE text/plain CONTEXT " + unseen);
        assertThat(replies("KV.GET k")).contains("value $1 b", "siblings *2 $1 b $1 a", "types *2 $10 text/plain $24");

        assertThat(replies("KV.PUT k c TTL 900000 CONTEXT " + context())).contains("existed :1", "revision :0");
        assertThat(replies("HELLO 3; KV.GET k"))
                .contains("%9 $5 value $1 c", "siblings *0")
                .containsPattern("ttl :\\d{6} ");
    }

    @Test
    void malformedCommandsAreRefusedBeforeTheStore() {
        String all = """
                KV.GET k R 4, KV.GET k R, KV.GET k R 1 R 1, KV.GET k IDEM a, KV.GET k CONTEXT x, KV.LEVEL TIMEOUT 0,
                KV.PUT k v NX XX, KV.PUT k v TTL 99999999999999999999, KV.PUT k { TYPE application/json, KV.DEL k NX,
                KV.PUT k v TYPE "a\\nb", KV.PUT k v IFMATCH x, KV.ONCE a GET k, KV.ONCE "" SET k v, KV.EXPLAIN PING,
                KV.ONCE a KV.ONCE b SET k v, KV.ONCE a KV.DEL k IDEM b, KV.BUCKET orders KV.BUCKET default GET k,
                KV.EXPLAIN MGET a b, KV.DEL k IDEM\s""" + "x".repeat(129);
        for (String command : all.split(",\\s", -1)) {
            assertThat(replies(command)).as(command).startsWith("-ERR bad_request ");
        }
        assertThat(fixture.requests.last()).isNull();
    }

    @Test
    void aFailureTellsItsOutcome() {
        fixture.run(() -> fixture.requests.failWhen(any -> ClientReply.Failed.unknown(ErrorCode.OVERLOADED, "x")));
        assertThat(replies("KV.DEL k; KV.ONCE a DEL k; DEL k"))
                .isEqualTo("-ERR overloaded x [unknown] ".repeat(2) + "-ERR overloaded x");
    }

    @Test
    void rightsAreThoseInTheChosenBucket() {
        List<Right> held = List.of(
                new Right("orders", "", List.of(Access.READ, Access.WRITE)),
                new Right("default", "eu:", List.of(Access.WRITE)));
        fixture.node.users(FakeUsers.of(FakeUsers.user("shop", new Rights("orders", held, AdminRole.NONE, 0))));
        String login = "AUTH " + FakeUsers.password("shop") + "; ";

        for (String command : List.of("GET eu:1", "MSET eu:1 a us:1 a", "SCAN 0", "WATCH eu:1", "KV.PUT eu:1 a NX")) {
            assertThat(replies(login + "KV.BUCKET default " + command)).startsWith("+OK -NOPERM ");
            assertThat(replies("KV.BUCKET default; " + login + command)).startsWith("+OK +OK -NOPERM ");
        }
        assertThat(replies(login + "KV.BUCKET none")).startsWith("+OK -NOPERM ");
        assertThat(fixture.requests.last()).isNull();
        assertThat(replies(login + "KV.BUCKET default KV.PUT eu:1 a")).contains("etag $-1");
        assertThat(sent(login + "KV.BUCKET default; SELECT 0; GET k").key().bucket())
                .isEqualTo(1);
        assertThat(sent(login + "KV.ONCE a DEL k").id())
                .isNotNull()
                .isNotEqualTo(sent("KV.ONCE a DEL k").id());
    }

    private String context() {
        return replies("KV.GET k").replaceAll(".* context \\S+ (\\S+) .*", "$1");
    }

    private ClientRequest sent(String commands) {
        assertThat(replies(commands)).doesNotContain("-ERR ");
        return Objects.requireNonNull(fixture.requests.last());
    }
}
