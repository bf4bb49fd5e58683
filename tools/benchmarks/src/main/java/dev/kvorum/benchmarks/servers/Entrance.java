package dev.kvorum.benchmarks.servers;

import dev.kvorum.client.ClientSecurity;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.TlsClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/**
 * What clients need to get into the servers: nothing, or a CA and a password. The load's TLS is BoringSSL's, because
 * clients share the processor with the servers.
 */
public record Entrance(String caPem, String password) {

    public static final Entrance OPEN = new Entrance("", "");

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    public NetClientOptions sockets() {
        NetClientOptions options = new NetClientOptions().setTcpNoDelay(true);
        return isOpen()
                ? options
                : options.setSsl(true)
                        .setSslEngineOptions(new OpenSSLEngineOptions())
                        .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(caPem)))
                        .setHostnameVerificationAlgorithm("HTTPS");
    }

    /** Opens a blocking connection, logs it in, and selects a database. */
    public RedisTalk connect(SocketAddress server, int database) throws IOException {
        Socket socket = RedisTalk.connect(server.host(), server.port(), TIMEOUT);
        RedisTalk talk = isOpen()
                ? new RedisTalk(socket)
                : new RedisTalk(new TlsClient(caPem, server.host()).secure(socket)).prepare("AUTH", password);
        return database == 0 ? talk : talk.prepare("SELECT", Integer.toString(database));
    }

    /** Logs a new RESP connection in. */
    public Future<NetSocket> logIn(NetSocket socket) {
        return isOpen() ? Future.succeededFuture(socket) : prepare(socket, auth(password));
    }

    /** Sends a command on a new RESP connection, and fails unless the reply is {@code OK}. */
    public static Future<NetSocket> prepare(NetSocket socket, String command) {
        Promise<Buffer> answer = Promise.promise();
        socket.handler(RecordParser.newDelimited("\r\n", answer::tryComplete));
        socket.closeHandler(closed -> answer.tryFail("a connection was closed before its first reply"));
        socket.write(command);
        return answer.future()
                .map(Buffer::toString)
                .compose(line -> line.equals("+OK") ? Future.succeededFuture(socket) : Future.failedFuture(line));
    }

    /** The RESP command that logs in with an ASCII password. */
    public static String auth(String password) {
        return "*2\r\n$4\r\nAUTH\r\n$" + password.length() + "\r\n" + password + "\r\n";
    }

    /** The header lines that each HTTP request needs. */
    public String headers() {
        return isOpen() ? "" : "Authorization: Bearer " + password + "\r\n";
    }

    /** The beginning of the Java client's URI. */
    public String scheme() {
        return isOpen() ? "kvorum://" : "kvorums://";
    }

    public ClientSecurity security() {
        ClientSecurity none = ClientSecurity.none();
        return isOpen()
                ? none
                : none.withTrustedCa(caPem).withPassword(password).withEngine(new OpenSSLEngineOptions());
    }

    private boolean isOpen() {
        return password.isEmpty();
    }

    @Override
    public String toString() {
        return isOpen() ? "open" : "closed";
    }
}
