package dev.kvorum.client.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.error.KvorumException;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.parsetools.RecordParser;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests handshakes and logins against a fake node, which answers the words that a test has given answers for. */
@Timeout(120)
class SecuredLinksIT {

    private static final String HOST = "127.68.5.1";
    private static final Request INCR = Request.Resp.of(Request.Purpose.WRITE, "INCR", "k");
    private static final Request PUT = new Request.Http(HttpMethod.PUT, "/", Map.of(), new byte[0]);
    private static final Duration DAY = Duration.ofDays(1);

    private final Instant now = Instant.now();
    private final Credential ca = Issuer.ca("ours", now);
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final Promise<NetSocket> incremented = Promise.promise();
    private final Map<String, String> answers = new HashMap<>(Map.of("INFO", "+cluster_id:c", "NODES", "+1"));

    private record Asked(Request request, Promise<Reply> reply) implements Exchange {
        @Override
        public void onReply(Reply answer) {
            reply.complete(answer);
        }
    }

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void aCertificateOfAnotherCaIsRefused() {
        assertRefused(listen(Issuer.signed(Issuer.ca("theirs", now), List.of(HOST), now, DAY)), "no trusted CA");
        assertRefused(listen(Issuer.signed(Issuer.ca("ours", now), List.of(HOST), now, DAY)), "no trusted CA");
    }

    @Test
    void aCertificateForAnotherNameIsRefused() {
        assertRefused(listen(Issuer.signed(ca, List.of("127.68.5.2"), now, DAY)), "not valid for this host");
    }

    @Test
    void anExpiredCertificateIsRefused() {
        assertRefused(listen(Issuer.signed(ca, List.of(HOST), now.minus(DAY.multipliedBy(2)), DAY)), "has expired");
    }

    @Test
    void aPortWithoutTlsIsRefused() {
        int port = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(hello -> socket.write("-ERR Protocol error\r\n")))
                .listen(0, HOST)
                .await()
                .actualPort();
        assertRefused(port, "does not speak TLS");
    }

    @Test
    void aHandshakeThatBreaksOffIsNoRefusal() {
        int port = vertx.createNetServer()
                .connectHandler(NetSocket::close)
                .listen(0, HOST)
                .await()
                .actualPort();
        assertThat(failureOf(port, trusting(new JdkSSLEngineOptions()), INCR)).hasMessageStartingWith("unreachable");
    }

    @Test
    void noRequestFollowsAFailedLoginAndNoMessageHoldsThePassword() {
        answers.put("s3cret", "-ERR AUTH s3cret is not available");
        assertThat(failureOf(listen(new NetServerOptions()), withPassword("s3cret"), INCR))
                .hasMessageStartingWith("unauthenticated (not_applied)")
                .hasMessageNotContaining("s3cret");
        assertThat(heard).doesNotContain("INCR");
    }

    @Test
    void aCertificateThatLogsInNobodyDoesNotWriteAnonymously() {
        answers.put("WHOAMI", "+default");
        Credential any = Issuer.signed(ca, List.of(HOST), now, DAY);
        Access access = new Access(true, null, ca.chainPem(), pemOf(any), null);
        assertThat(failureOf(listen(any), access, INCR)).hasMessageStartingWith("unauthenticated (not_applied)");
        assertThat(heard).doesNotContain("INCR");
    }

    @Test
    void aRenewedConnectionTakesNoMoreRequestsAndClosesAfterItsLastAnswer() {
        answers.putAll(Map.of("same", "+OK", "DECR", ":2"));
        int port = listen(new NetServerOptions());
        Links links = new Links(context, port, 1, 90_000);
        Future<Reply> first = send(links, port, withPassword("same"), INCR);
        NetSocket former = incremented.future().await();
        Promise<Void> closed = Promise.promise();
        former.closeHandler(closed::complete);

        context.runOnContext(onLoop -> links.renew(new Address(HOST, port)));
        Request next = Request.Resp.of(Request.Purpose.WRITE, "DECR", "k");
        assertThat(send(links, port, withPassword("same"), next).await()).isEqualTo(new Reply.Count(2));
        former.write(":1\r\n");
        assertThat(first.await()).isEqualTo(new Reply.Count(1));
        context.runOnContext(onLoop -> links.tick(1));
        closed.future().await();
    }

    @Test
    void aReplacedConnectionClosesOnlyAfterItsLastAnswer() {
        answers.putAll(Map.of("old", "+OK", "new", "+OK", "DECR", ":2"));
        int port = listen(new NetServerOptions());
        Links links = new Links(context, port, 1, 90_000);
        Future<Reply> first = send(links, port, withPassword("old"), INCR);
        NetSocket former = incremented.future().await();
        Promise<Void> closed = Promise.promise();
        former.closeHandler(closed::complete);

        Request next = Request.Resp.of(Request.Purpose.WRITE, "DECR", "k");
        Future<Reply> unsent = send(links, port, withPassword("never answered"), next);
        assertThat(send(links, port, withPassword("new"), next).await()).isEqualTo(new Reply.Count(2));
        assertThat(unsent.await()).isEqualTo(new Reply.Count(2));
        former.write(":1\r\n");
        assertThat(first.await()).isEqualTo(new Reply.Count(1));
        context.runOnContext(onLoop -> links.tick(1));
        closed.future().await();
    }

    private void assertRefused(int port, String cause) {
        for (SSLEngineOptions engine : List.of(new JdkSSLEngineOptions(), new OpenSSLEngineOptions())) {
            for (Request request : List.of(INCR, PUT)) {
                assertThat(failureOf(port, trusting(engine), request))
                        .hasMessageStartingWith("tls_failed (not_applied): " + HOST)
                        .hasMessageContaining(cause);
            }
        }
        assertThat(heard).isEmpty();
    }

    private KvorumException failureOf(int port, Access access, Request request) {
        Links links = new Links(context, port, 1, 90_000);
        Reply reply = send(links, port, access, request).await();
        context.runOnContext(onLoop -> links.close());
        return ((Reply.Failed) reply).failure();
    }

    private Future<Reply> send(Links links, int port, Access access, Request request) {
        Asked asked = new Asked(request, Promise.promise());
        context.runOnContext(onLoop -> {
            links.use(access);
            links.tick(1);
            links.send(new Address(HOST, port), asked);
        });
        return asked.reply().future();
    }

    private int listen(Credential shown) {
        return listen(new NetServerOptions()
                .setSsl(true)
                .setKeyCertOptions(pemOf(shown).options()));
    }

    private int listen(NetServerOptions options) {
        return vertx.createNetServer(options)
                .exceptionHandler(refused -> {})
                .connectHandler(socket ->
                        socket.handler(RecordParser.newDelimited("\r\n", word -> onWord(socket, word.toString()))))
                .listen(0, HOST)
                .await()
                .actualPort();
    }

    private void onWord(NetSocket socket, String word) {
        heard.add(word);
        if (answers.containsKey(word)) {
            socket.write(answers.get(word) + "\r\n");
        } else if (word.equals("INCR")) {
            incremented.complete(socket);
        }
    }

    private static ClientCertificate pemOf(Credential credential) {
        return new ClientCertificate(credential.chainPem(), credential.keyPem());
    }

    private Access trusting(SSLEngineOptions engine) {
        return new Access(true, new Login("shop", "s3cret"), ca.chainPem(), null, engine);
    }

    private static Access withPassword(String password) {
        return new Access(false, new Login("shop", password), null, null, null);
    }
}
