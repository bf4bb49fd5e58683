package dev.kvorum.operator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.kvorum.crds.user.KVUserSpec;
import dev.kvorum.operator.fake.SmallServer;
import dev.kvorum.operator.fake.SmallServer.Reply;
import dev.kvorum.operator.fake.SmallServer.Request;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeReport.State;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpNodeAdminIT {

    private final HttpNodeAdmin admin = new HttpNodeAdmin();
    private final SmallServer server;
    private volatile String heard = "";
    private volatile @Nullable String heardSession;
    private volatile int status = 200;
    private volatile String answer = "{}";

    HttpNodeAdminIT() throws IOException {
        server = SmallServer.answering(this::reply);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void asksWithTheTokenAndReadsWhatTheNodeSays() {
        answer = """
                {"id": "ab", "name": "demo-zone-a-0", "zone": "zone-a", "state": "ready", "clusterId": "c", "epoch": 1,
                 "ringHash": "0f", "version": "0.1.0", "shards": 16, "factor": 3, "nodes": ["ab"], "fromANewerNode": 1}
                """;

        NodeReport report = admin.node(door());

        assertThat(heard).isEqualTo("GET /admin/v1/node Bearer secret ");
        assertThat(report.state()).isEqualTo(State.READY);
        assertThat(report.nodes()).containsExactly("ab");
        assertThat(report.buckets()).isEmpty();
    }

    @Test
    void usersAreSentAndReadAsNodesKnowThem() {
        String rights = "\"rights\":[{\"bucket\":\"shop\",\"prefix\":\"eu:\",\"allow\":[\"read\"]}]";
        var right = new KVUserSpec.Right("shop", "eu:", List.of(KVUserSpec.Access.READ));
        answer = "{\"name\":\"team.app\",\"revision\":4,\"owner\":\"me\",\"hasPassword\":true," + rights + "}";

        UserReport user = admin.putUser(
                door(),
                7,
                "team.app",
                new UserDocument("me", "shop", List.of(right), KVUserSpec.Admin.NONE, null, null, "pw", 5));

        assertThat(user).isEqualTo(new UserReport("team.app", 4, "me", List.of(right), null));
        assertThat(heardSession).isEqualTo("7");
        assertThat(heard)
                .isEqualTo("PUT /admin/v1/users/team.app Bearer secret {\"owner\":\"me\",\"defaultBucket\":\"shop\","
                        + rights + ",\"admin\":\"None\",\"password\":\"pw\",\"overlapMs\":5}");
        answer = "{\"users\":[" + answer + "]}";
        assertThat(admin.users(door())).contains(List.of(user));
        status = 404;
        assertThat(admin.users(door())).isEmpty();
    }

    @Test
    void documentIsSentAsNodesReadIt() {
        admin.found(
                door(),
                new BootstrapDocument("c", 1, 16, 3, "quorum", 2, "fsync", List.of(), List.of("ab"), List.of(), null));

        assertThat(heard)
                .isEqualTo("POST /admin/v1/cluster Bearer secret {\"clusterId\":\"c\",\"generation\":1,"
                        + "\"shards\":16,\"factor\":3,\"read\":\"quorum\",\"write\":2,\"durability\":\"fsync\","
                        + "\"nodes\":[],\"voters\":[\"ab\"],\"buckets\":[]}");
    }

    @Test
    void aSessionIsOpenedAndGoesWithWhatIsChanged() {
        answer = "{\"session\":7,\"index\":41}";
        assertThat(admin.openSession(door(), "operator-a")).isEqualTo(7);
        assertThat(heard).isEqualTo("POST /admin/v1/operator/sessions Bearer secret {\"operator\":\"operator-a\"}");

        admin.declareBucket(
                door(), 7, new BootstrapDocument.Bucket("orders", "quorum", "siblings", "quorum", "2", false, null));
        assertThat(heardSession).isEqualTo("7");
        assertThat(heard)
                .isEqualTo("POST /admin/v1/buckets Bearer secret {\"name\":\"orders\",\"mode\":\"quorum\","
                        + "\"conflict\":\"siblings\",\"read\":\"quorum\",\"write\":\"2\",\"sloppy\":false}");

        admin.alterBucket(
                door(), 8, new BootstrapDocument.Bucket("orders", "quorum", "siblings", "all", "2", false, null));
        assertThat(heardSession).isEqualTo("8");
        assertThat(heard).startsWith("PUT /admin/v1/buckets/orders Bearer secret {\"name\":\"orders\",");
    }

    @Test
    void aBucketIsDeletedByItsIdUnderTheSession() {
        admin.order(door(), 7, new RingOrder.DeleteBucket("orders.3f9a12bc"));

        assertThat(heard).isEqualTo("DELETE /admin/v1/buckets/orders.3f9a12bc Bearer secret ");
        assertThat(heardSession).isEqualTo("7");
    }

    @Test
    void settingsAreSentAsAPatchInWhichNullIsTheDefault() {
        answer = "{}";
        Map<String, @Nullable String> settings = new TreeMap<>();
        settings.put("durability", null);
        settings.put("requestTimeoutMs", "500");

        admin.changeSettings(door(), settings);

        assertThat(heard)
                .isEqualTo("PATCH /admin/v1/settings Bearer secret "
                        + "{\"durability\":null,\"requestTimeoutMs\":\"500\"}");
    }

    @Test
    void whoIsSupersededIsToldApartFromOtherRefusals() {
        status = 409;
        answer = "{\"code\":\"session_superseded\",\"detail\":\"operator session 6 ended\"}";
        assertThat(failure().isSuperseded()).isTrue();
        answer = "{\"code\":\"bucket_exists\",\"detail\":\"bucket orders is another\"}";
        assertThat(failure().isSuperseded()).isFalse();
    }

    @Test
    void refusalSaysWhatTheNodeSaid() {
        status = 409;
        answer = "{\"code\":\"foreign_node\",\"detail\":\"the document does not name this node\"}";

        NodeAdminException refusal = failure();

        assertThat(refusal.isRefusal()).isTrue();
        assertThat(refusal).hasMessageContaining("answered 409: the document does not name this node");
    }

    @Test
    void troubleOfTheNodeIsNoRefusal() {
        status = 503;
        assertThat(failure().isRefusal()).isFalse();

        server.close();
        assertThat(failure().isRefusal()).isFalse();
        assertThat(failure()).hasMessageContaining("does not answer");
    }

    @Test
    void answerThatIsNoReportNamesTheDoor() {
        answer = "<html>";

        assertThat(failure()).hasMessageContaining(door() + "/admin/v1/node did not return a valid NodeReport: <html>");
    }

    @Test
    void volumeOfANodeThatGossipHasForgottenIsTakenFromTheRefusal() {
        String volume = "0f".repeat(16);
        status = 409;
        answer = "{\"code\":\"volume_unknown\",\"detail\":\"node n lives on volume " + volume + " and is active\"}";

        assertThatThrownBy(() -> admin.resizing().order(door(), 7, new RingOrder.Lose("ab", null)))
                .isInstanceOf(NodeAdminException.class);

        assertThat(heard).isEqualTo("POST /admin/v1/members/ab/lost Bearer secret {\"volumeId\":\"" + volume + "\"}");
        assertThat(heardSession).isEqualTo("7");
    }

    @Test
    void nodeThatDoesNotKnowOnlyIfSafeIsNotAskedWithoutIt() {
        status = 400;
        answer = "{\"code\":\"bad_request\"}";

        assertThatThrownBy(() -> admin.resizing().order(door(), 7, new RingOrder.LoseIfSafe("ab", "0f")))
                .isInstanceOf(NodeAdminException.class);

        assertThat(heard).contains("/members/ab/lost", "\"onlyIfSafe\":true", "\"volumeId\":\"0f\"");
    }

    private NodeAdminException failure() {
        return catchThrowableOfType(NodeAdminException.class, () -> admin.node(door()));
    }

    private Door door() {
        return new Door("127.0.0.1", server.port(), "secret");
    }

    private Reply reply(Request request) {
        heardSession = request.headers().getFirst("Kvorum-Operator-Session");
        String token = request.headers().getFirst("Authorization");
        heard = "%s %s %s %s".formatted(request.method(), request.uri(), token, request.body());
        return new Reply(status, answer);
    }
}
