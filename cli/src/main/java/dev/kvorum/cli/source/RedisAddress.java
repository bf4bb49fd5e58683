package dev.kvorum.cli.source;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Where a Redis listens: {@code redis://[user@]host[:port][/database]}, or {@code rediss://} for TLS.
 *
 * @param database -1 if the address names none
 */
public record RedisAddress(String scheme, String user, String host, int port, int database) {

    private static final int MAX_CONNECT_MS = 10_000;
    private static final Pattern FORM =
            Pattern.compile("(rediss?)://(?:([^:@/]*)@)?([\\w.-]+|\\[[\\w:.]+])(?::(\\d{1,5}))?(?:/(\\d{1,9})?)?");

    /** Empty if the text has another form, or holds a password. */
    public static Optional<RedisAddress> parse(String text) {
        return Optional.of(FORM.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new RedisAddress(
                        parts.group(1),
                        Objects.toString(parts.group(2), ""),
                        parts.group(3),
                        Integer.parseInt(Objects.toString(parts.group(4), "6379")),
                        Integer.parseInt(Objects.toString(parts.group(5), "-1"))))
                .filter(address -> address.port() <= 65_535);
    }

    public boolean isTls() {
        return scheme.equals("rediss");
    }

    /** Another node of the same Redis Cluster, which names no host if it is this one. */
    RedisAddress node(String otherHost, int otherPort) {
        return new RedisAddress(scheme, user, otherHost.isEmpty() ? host : otherHost, otherPort, database);
    }

    boolean isNumeric() {
        return host.contains(":") || host.matches("[\\d.]+");
    }

    /** Connects, and with TLS verifies that the certificate covers {@code name}. */
    Socket dial(@Nullable SSLContext trust, String name) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
        Socket plain = new Socket();
        plain.connect(address, MAX_CONNECT_MS);
        if (trust == null) {
            return plain;
        }
        plain.setSoTimeout(MAX_CONNECT_MS);
        SSLSocket secure = (SSLSocket) trust.getSocketFactory().createSocket(plain, name, port, true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        return secure;
    }
}
