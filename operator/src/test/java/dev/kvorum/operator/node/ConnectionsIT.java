package dev.kvorum.operator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls a door that, like that of a node, serves TLS and plain on one port, or knows no TLS. */
@ParameterizedClass
@ValueSource(strings = {"127.0.0.1", "::1"})
class ConnectionsIT {

    private static final Credential OURS = Issuer.peer(List.of("other.example"));
    private static final String KEYS = "{\"keys\":{\"hash\":\"h\",\"accept\":[\"plain\",\"1\"],\"tls\":\"Optional\"}}";

    private final HttpNodeAdmin admin = new HttpNodeAdmin();
    private final ServerSocket server;
    private final List<String> tokens = new CopyOnWriteArrayList<>();
    private volatile @Nullable SSLContext tls;

    ConnectionsIT(String address) throws IOException {
        server = new ServerSocket(0, 8, InetAddress.ofLiteral(address));
    }

    @BeforeEach
    void listen() {
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    serve(socket);
                } catch (IOException e) {
                    // The operator has given up a handshake, or the test is over.
                }
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nodeWithThePinnedCertificateIsCalledOverTls(boolean allowsPlain) throws Exception {
        show(OURS);

        assertThat(admin.node(door(allowsPlain)).keys()).isNotNull();
        assertThat(tokens).containsExactly("tls");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nodeWithAnotherCertificateGetsNoToken(boolean allowsPlain) throws Exception {
        show(Issuer.peer(List.of("other.example")));

        assertThatThrownBy(() -> admin.node(door(allowsPlain))).hasMessageContaining("does not answer");
        assertThat(tokens).isEmpty();
    }

    @Test
    void nodeWithoutTlsGetsNoTokenOfASecuredCluster() {
        assertThatThrownBy(() -> admin.node(door(false))).hasMessage(NodeAdminException.NO_TLS);
        assertThat(tokens).isEmpty();
    }

    @Test
    void nodeOfAPlainClusterIsCalledOverTlsOnceItReportsKeys() throws Exception {
        assertThat(admin.node(door(true)).keys()).isNull();
        show(OURS);
        admin.node(door(true));
        admin.node(door(true));

        assertThat(tokens).containsExactly("plain", "plain", "tls");
    }

    private NodeAdmin.Door door(boolean allowsPlain) {
        return new NodeAdmin.Door(
                server.getInetAddress().getHostAddress(),
                server.getLocalPort(),
                "secret",
                new Trust(List.of(OURS.leaf()), allowsPlain));
    }

    private void show(Credential credential) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("peer", credential.key(), new char[0], new X509Certificate[] {credential.leaf()});
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        tls = context;
    }

    private void serve(Socket socket) throws IOException {
        SSLContext context = tls;
        if (socket.getInputStream().read() != 0x16) {
            answer(socket, "plain");
        } else if (context == null) {
            socket.getOutputStream().write("HTTP/1.0 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } else {
            answer(
                    context.getSocketFactory().createSocket(socket, new ByteArrayInputStream(new byte[] {0x16}), true),
                    "tls");
        }
    }

    private void answer(Socket socket, String transport) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        for (String line = lines.readLine(); line != null && !line.isEmpty(); line = lines.readLine()) {
            if (line.endsWith("Bearer secret")) {
                tokens.add(transport);
            }
        }
        String body = tls == null ? "{}" : KEYS;
        String answer = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
    }
}
