package dev.kvorum.server.door;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.http.HttpDoor;
import dev.kvorum.server.metrics.Metrics;
import dev.kvorum.server.net.Sockets;
import dev.kvorum.server.resp.RespDoor;
import dev.kvorum.server.resp.tools.Tools;
import dev.kvorum.server.resp.tools.stats.NodeFigures;
import dev.kvorum.testkit.Pause;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A test fixture for a node's doors: one event loop, with a fake in-memory node behind it. Tests open the door that
 * they need on this loop, and talk to it through real sockets.
 */
public final class DoorFixture implements AutoCloseable {

    public final Vertx vertx;
    public final MapRequests requests = new MapRequests();
    public final FakeNode node = new FakeNode();
    public final Metrics metrics = new Metrics();
    public final FakePeers peers = new FakePeers();
    public final Tools tools;
    private final Context loop;

    public DoorFixture() {
        vertx = Vertx.builder()
                .with(new VertxOptions().setEventLoopPoolSize(1))
                .withTransport(Sockets.transport())
                .build();
        loop = vertx.getOrCreateContext();
        tools = new Tools(node, loop, peers, new NodeFigures.Store(() -> 0, () -> 0));
    }

    /** A node's default configuration, overridden by these {@code KVORUM_*} environment variables. */
    public static ServerConfig config(Map<String, String> variables) {
        return ServerConfig.load(null, variables);
    }

    public static DoorSettings doors() {
        return config(Map.of()).doors();
    }

    /** Wraps the fake store in a new gate. Its limits come from these {@code KVORUM_*} environment variables. */
    public GatedRequests gated(Map<String, String> variables) {
        return new GatedRequests(config(variables).doors().now().gate(), requests);
    }

    /** A RESP door in front of the fake store, behind a gate with the default limits. */
    public RespDoor respDoor(DoorSettings settings) {
        return respDoor(settings, gated(Map.of()));
    }

    public RespDoor respDoor(DoorSettings settings, GatedRequests store) {
        return new RespDoor(vertx, settings, store, tools, metrics.meter("resp"));
    }

    public HttpDoor httpDoor(DoorSettings settings, Requests store) {
        return new HttpDoor(vertx, settings, store, node, metrics.meter("http"));
    }

    /** Opens the door on a free port, and returns that. */
    public int listen(RespDoor door) {
        return on(() -> door.listen("127.0.0.1", 0));
    }

    public int listen(HttpDoor door) {
        return on(() -> door.listen("127.0.0.1", 0));
    }

    /** Runs the work on the event loop, and waits for its future. */
    public <T> T on(Supplier<Future<T>> work) {
        Promise<T> done = Promise.promise();
        loop.runOnContext(now -> work.get().onComplete(done));
        return await(done.future());
    }

    /** Runs the work on the event loop, and waits until it is done. */
    public void run(Runnable work) {
        on(() -> {
            work.run();
            return Future.succeededFuture("done");
        });
    }

    /** Blocks the event loop while the calling thread runs {@code work}, to imitate a pause of the node's process. */
    public <T> T standStillDuring(Supplier<T> work) {
        try (var _ = new Stall(loop)) {
            return work.get();
        }
    }

    /** Waits until the fake node holds back this many unanswered requests. */
    public void waitUntilHeld(int count) {
        waitUntil("the node keeps " + count + " requests", () -> requests.held() == count);
    }

    /** Waits until the condition holds on the event loop. */
    public void waitUntil(String what, BooleanSupplier condition) {
        Pause.until(
                what,
                Duration.ofSeconds(10),
                Duration.ofMillis(1),
                () -> on(() -> Future.succeededFuture(condition.getAsBoolean())));
    }

    /** Checks an error of the HTTP API or the admin API. Only the start of its detail is compared. */
    public static void assertProblem(HttpResponse<String> answer, int status, String code, String detail) {
        assertThat(answer.body()).contains("\"code\":\"" + code + "\"").contains("\"detail\":\"" + detail);
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.headers().firstValue("Content-Type")).contains("application/problem+json");
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        await(vertx.close().map("closed"));
        metrics.close();
    }
}
