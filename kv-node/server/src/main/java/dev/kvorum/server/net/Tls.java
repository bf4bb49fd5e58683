package dev.kvorum.server.net;

import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.keyring.DoorKind;
import dev.kvorum.server.keyring.FailureLog;
import dev.kvorum.server.memory.Budget;
import io.netty.channel.Channel;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** TLS beside plain on the doors. Whether a plain client is served is for the door to say. */
public final class Tls {

    private static final int HANDSHAKE_MS = 10_000;

    /** What a connection is charged for its TLS engine and an incomplete record. */
    private static final int BORINGSSL_BYTES = 16 << 10;

    private static final int JDK_BYTES = 48 << 10;

    /** The kinds of alternative names in RFC 5280. */
    private static final List<Object> DNS_AND_URI = List.of(2, 6);

    private static final List<InetAddress> LOCALHOST = List.of(NetUtil.LOCALHOST4, NetUtil.LOCALHOST6);
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]{1,253}");
    private static final AttributeKey<List<String>> CLIENT_NAMES = AttributeKey.valueOf(Tls.class, "clientNames");

    private Tls() {}

    /**
     * Lets the client of a new connection begin with TLS. Call it before anything is read, and add no handler at the
     * pipeline's head afterwards.
     */
    public static void offer(Channel channel, DoorKind kind, DoorSettings config, Budget budget) {
        if (config.keyring().hasDirectory()) {
            channel.pipeline().addFirst(new FirstByte(() -> begin(channel, kind, config, budget), () -> true));
        }
    }

    private static boolean begin(Channel channel, DoorKind kind, DoorSettings config, Budget budget) {
        FailureLog failures = config.keyring().clientFailures();
        SslContext context = config.keyring().now().door(kind);
        if (context == null) {
            failures.add(channel.remoteAddress(), "the keys directory has no tls.crt");
            return false;
        }
        int bytes = context instanceof OpenSslContext ? BORINGSSL_BYTES : JDK_BYTES;
        if (!budget.takesConnections() || !budget.clients().take(bytes)) {
            failures.add(channel.remoteAddress(), "this node has no memory for another connection");
            return false;
        }
        channel.closeFuture().addListener(gone -> budget.clients().add(-bytes));
        SslHandler tls = context.newHandler(channel.alloc());
        tls.setHandshakeTimeoutMillis(Math.min(HANDSHAKE_MS, config.now().halfRequestTimeoutMs()));
        Runnable secured =
                () -> channel.attr(CLIENT_NAMES).set(verifiedNames(tls.engine().getSession()));
        channel.pipeline().addFirst(tls, new BehindTls(failures, secured));
        return true;
    }

    /** Whether the client uses TLS. That is known from its first request on. */
    public static boolean isOn(Channel channel) {
        return channel.hasAttr(CLIENT_NAMES);
    }

    /** The URI and DNS names of the client's verified certificate; empty if it has shown none. */
    public static List<String> clientNames(Channel channel) {
        return isOn(channel) ? channel.attr(CLIENT_NAMES).get() : List.of();
    }

    /**
     * The name under which a TLS client has reached this node, if it says so. Java does not say {@code localhost},
     * which is therefore assumed at its addresses, provided that the certificate names it.
     */
    public static Optional<String> serverName(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null || !(tls.engine().getSession() instanceof ExtendedSSLSession session)) {
            return Optional.empty();
        }
        Certificate[] shown = session.getLocalCertificates();
        boolean isLocalhost = LOCALHOST.contains(((InetSocketAddress) channel.localAddress()).getAddress())
                && (shown == null || names(shown[0]).contains("localhost"));
        return requestedName(session).or(() -> isLocalhost ? Optional.of("localhost") : Optional.empty());
    }

    private static Optional<String> requestedName(ExtendedSSLSession session) {
        try {
            return session.getRequestedServerNames().stream()
                    .map(name -> new String(name.getEncoded(), StandardCharsets.US_ASCII))
                    .filter(HOST.asMatchPredicate())
                    .findFirst();
        } catch (IllegalArgumentException noHostName) {
            return Optional.empty();
        }
    }

    private static List<String> verifiedNames(SSLSession session) {
        try {
            return names(session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException noCertificate) {
            return List.of();
        }
    }

    private static List<String> names(Certificate certificate) {
        try {
            return Stream.ofNullable(((X509Certificate) certificate).getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> DNS_AND_URI.contains(name.get(0)))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (CertificateParsingException unreadable) {
            return List.of();
        }
    }
}
