package dev.kvorum.client.wire;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The questions with which a connection begins: they log in, and learn whether its node is of the client's cluster. No
 * request is sent before both have succeeded, since it would otherwise run as an anonymous one, in another bucket.
 */
final class Greeting {

    private static final Request RING = new Request.Http(HttpMethod.GET, "/v1/ring", Map.of(), new byte[0]);
    private static final Request WHO = Request.Resp.of(Request.Purpose.PROBE, "ACL", "WHOAMI");
    private static final Request INFO = Request.Resp.of(Request.Purpose.PROBE, "CLUSTER", "INFO");
    private static final Request NODES = Request.Resp.of(Request.Purpose.PROBE, "CLUSTER", "NODES");
    private static final Pattern CLUSTER_ID = Pattern.compile("(?m)^cluster_id:(\\S+)");
    private static final int STARTING_RETRY_MS = 200;

    private final ClusterPin pin;
    private final Request.Purpose purpose;
    private State state = State.DUE;
    private Request question;
    private @Nullable String shownId;
    private @Nullable Runnable join;

    /** The login whose answer is awaited. */
    private @Nullable Login login;

    private enum State {
        DUE,
        ASKED,
        PASSED,
        /** The node has no cluster yet. It may answer the probes that wait, and is asked again before later ones. */
        UNDECIDED
    }

    private Greeting(ClusterPin pin, Request.Purpose purpose, Request first) {
        this.pin = pin;
        this.purpose = purpose;
        this.question = first;
    }

    static Greeting overHttp(ClusterPin pin, Request.Purpose purpose) {
        return new Greeting(pin, purpose, RING);
    }

    static Greeting overResp(ClusterPin pin, Request.Purpose purpose, Access access) {
        Login login = access.login();
        if (login == null) {
            return new Greeting(pin, purpose, access.certificate() == null ? INFO : WHO);
        }
        Greeting greeting = new Greeting(pin, purpose, login.overResp());
        greeting.login = login;
        return greeting;
    }

    boolean letsRequestsPass() {
        return state == State.PASSED || state == State.UNDECIDED;
    }

    boolean hasQuestion() {
        return state == State.DUE;
    }

    Request takeQuestion() {
        state = State.ASKED;
        return question;
    }

    /** Tells a waiting request if the node has turned out to belong to another cluster. */
    void reportOtherCluster(Exchange waiting) {
        if (join != null) {
            waiting.onOtherCluster(join);
        }
    }

    void onRequest() {
        if (state == State.UNDECIDED) {
            ask(INFO);
        }
    }

    /** Takes the answer to a question. Throws the failure for the waiting requests if the connection is of no use. */
    void onAnswer(Reply reply) throws KvorumException {
        if (reply instanceof Reply.Http ring) {
            onRing(ring.body());
        } else if (reply instanceof Reply.Bytes answer) {
            onText(answer.text());
        } else {
            throw reply instanceof Reply.Failed failed
                    ? refusalFor(failed.failure())
                    : unreachable("this is not a Kvorum node");
        }
    }

    private void onText(String text) {
        if (login != null) {
            onLoggedIn();
        } else if (question.equals(WHO)) {
            onName(text);
        } else if (question.equals(NODES)) {
            onNodes(text);
        } else {
            onState(text);
        }
    }

    private KvorumException refusalFor(KvorumException failure) {
        // A server that does not know AUTH may quote its arguments.
        String detail = login == null ? failure.detail() : failure.detail().replace(login.password(), "***");
        if (failure.retryAfterMs() > 0 || failure.code().shutsOut()) {
            return new KvorumException(failure.code(), Outcome.NOT_APPLIED, detail, failure.retryAfterMs());
        }
        boolean hasNoUsers = detail.startsWith("ERR AUTH ");
        return hasNoUsers ? KvorumException.notApplied(ErrorCode.UNAUTHENTICATED, detail) : unreachable(detail);
    }

    private void onLoggedIn() {
        login = null;
        ask(INFO);
    }

    /** TLS withholds a certificate silently if the node asks for none, or for one of another CA. */
    private void onName(String user) {
        if (user.equals(Login.ANY_USER)) {
            throw KvorumException.notApplied(
                    ErrorCode.UNAUTHENTICATED,
                    "the client certificate matches no user; check clientCaSecret and the user's certificateName");
        }
        ask(INFO);
    }

    private void onState(String lines) {
        Matcher id = CLUSTER_ID.matcher(lines);
        shownId = id.find() ? id.group(1) : null;
        if (pin.knowsBy(shownId) && pin.admit(shownId, List.of())) {
            state = State.PASSED;
        } else {
            ask(NODES);
        }
    }

    private void onNodes(String lines) {
        if (!lines.isEmpty()) {
            judge(lines.lines().map(line -> line.split(" ", 2)[0]).toList());
        } else if (purpose == Request.Purpose.PROBE) {
            state = State.UNDECIDED;
        } else {
            throw new KvorumException(
                    ErrorCode.STARTING, Outcome.NOT_APPLIED, "this node has no cluster yet", STARTING_RETRY_MS);
        }
    }

    private void onRing(byte[] document) {
        List<String> nodeIds;
        try {
            JsonObject ring = new JsonObject(Buffer.buffer(document));
            shownId = ring.getString("clusterId");
            nodeIds = ring.getJsonArray("nodes").stream()
                    .map(node -> ((JsonObject) node).getString("id"))
                    .toList();
        } catch (RuntimeException foreign) {
            throw unreachable("this is not a Kvorum node");
        }
        judge(nodeIds);
    }

    private void judge(List<String> nodeIds) {
        if (!pin.admit(shownId, nodeIds)) {
            join = () -> pin.moveTo(shownId, nodeIds);
            throw unreachable("this node is of another cluster" + (shownId == null ? "" : " (" + shownId + ")")
                    + " than the client's");
        }
        state = State.PASSED;
    }

    private void ask(Request next) {
        question = next;
        state = State.DUE;
    }

    private static KvorumException unreachable(String detail) {
        return KvorumException.notApplied(ErrorCode.UNREACHABLE, detail);
    }
}
