package dev.kvorum.operator.node;

import dev.kvorum.keys.PinnedTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * Sends requests to admin doors, over TLS unless the door's {@link Trust} allows plain and the node has no TLS.
 * That is found out without sending the token. Safe for use by many threads.
 */
final class Connections {

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration UNUSED = Duration.ofMinutes(10);
    private static final int TLS_ALERT = 0x15;
    private static final int TLS_HANDSHAKE = 0x16;

    private final HttpClient plain = client().build();
    private final Map<List<X509Certificate>, Pinned> byCertificates = new ConcurrentHashMap<>();

    /** Sends the request, whose URI has the scheme {@code http}. */
    HttpResponse<String> send(NodeAdmin.Door door, HttpRequest request) throws IOException, InterruptedException {
        if (door.trust().equals(Trust.PLAIN)) {
            return plain.send(request, HttpResponse.BodyHandlers.ofString());
        }
        Pinned pinned = pinned(door.trust().pinned());
        try {
            return door.trust().allowsPlain() && !pinned.wasFoundToSpeakTls(door)
                    ? plain.send(request, HttpResponse.BodyHandlers.ofString())
                    : pinned.http.send(secure(request), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            forget(door);
            if (e instanceof SSLException && !pinned.speaksTls(door)) {
                throw new NodeAdminException(NodeAdminException.NO_TLS, 0);
            }
            throw e;
        }
    }

    /** Makes the next request find out again what a door speaks, if that was plain. A newer node may be there now. */
    void doubtPlain(NodeAdmin.Door door) {
        Optional.ofNullable(byCertificates.get(door.trust().pinned()))
                .ifPresent(pinned -> pinned.found.remove(door.toString(), false));
    }

    private void forget(NodeAdmin.Door door) {
        Optional.ofNullable(byCertificates.get(door.trust().pinned()))
                .ifPresent(pinned -> pinned.found.remove(door.toString()));
    }

    private Pinned pinned(List<X509Certificate> certificates) {
        if (certificates.isEmpty()) {
            throw new NodeAdminException("cannot be verified while the cluster's keys are missing", 0);
        }
        long nowNs = System.nanoTime();
        // A client that nobody refers to ends its thread and its connections by itself.
        byCertificates.values().removeIf(other -> nowNs - other.usedAtNs > UNUSED.toNanos());
        Pinned pinned = byCertificates.computeIfAbsent(certificates, Pinned::new);
        pinned.usedAtNs = nowNs;
        return pinned;
    }

    private static HttpRequest secure(HttpRequest request) {
        return HttpRequest.newBuilder(request, (_, _) -> true)
                .uri(URI.create("https:" + request.uri().getRawSchemeSpecificPart()))
                .build();
    }

    private static HttpClient.Builder client() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
    }

    /** The client that trusts one list of certificates. */
    private static final class Pinned {

        final HttpClient http;
        final Map<String, Boolean> found = new ConcurrentHashMap<>();
        volatile long usedAtNs = System.nanoTime();

        Pinned(List<X509Certificate> certificates) {
            try {
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(null, new TrustManager[] {new PinnedTrust(certificates)}, null);
                http = client().sslContext(context).build();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every Java has TLS", e);
            }
        }

        boolean wasFoundToSpeakTls(NodeAdmin.Door door) throws IOException {
            Boolean speaks = found.get(door.toString());
            if (speaks == null) {
                speaks = speaksTls(door);
                found.put(door.toString(), speaks);
            }
            return speaks;
        }

        /**
         * Sends the first message of a handshake, and looks at the first byte of the answer. A failed request would not
         * tell a node without TLS from one that is slow, or that has other keys.
         */
        boolean speaksTls(NodeAdmin.Door door) throws IOException {
            SSLEngine engine = http.sslContext().createSSLEngine();
            engine.setUseClientMode(true);
            byte[] hello = new byte[engine.getSession().getPacketBufferSize()];
            int length =
                    engine.wrap(ByteBuffer.allocate(0), ByteBuffer.wrap(hello)).bytesProduced();
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(InetAddress.ofLiteral(door.host()), door.port()), (int)
                        CONNECT.toMillis());
                socket.setSoTimeout((int) CONNECT.toMillis());
                socket.getOutputStream().write(hello, 0, length);
                int first = socket.getInputStream().read();
                return first == TLS_HANDSHAKE || first == TLS_ALERT;
            }
        }
    }
}
