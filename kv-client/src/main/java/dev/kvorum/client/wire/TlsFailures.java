package dev.kvorum.client.wire;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Tells a handshake that one side has refused from a connection that broke, and says what is wrong. */
final class TlsFailures {

    private static final int MAX_CAUSES = 16;

    /** The alerts about a certificate, as the JDK and BoringSSL word them. */
    private static final Pattern CERTIFICATE_ALERT = Pattern.compile("alert.*(certificate|unknown_ca)");

    private TlsFailures() {}

    /** Nothing if the failure may pass by itself, like a timeout or a reset during the handshake. */
    static Optional<String> explain(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        Throwable root = causes.get(causes.size() - 1);
        String words = String.valueOf(root.getMessage());
        if (has(causes, CertificateExpiredException.class) || has(causes, CertificateNotYetValidException.class)) {
            return Optional.of("the node's certificate has expired or is not valid yet (" + words + ")");
        }
        if (has(causes, CertPathBuilderException.class) || has(causes, CertPathValidatorException.class)) {
            return Optional.of("no trusted CA has signed the node's certificate (" + words
                    + "); give the cluster's ca.crt to ClientSecurity.withTrustedCa");
        }
        if (has(causes, CertificateException.class)) {
            return Optional.of("the node's certificate is not valid for this host (" + words + ")");
        }
        return root instanceof SSLException ? ofProtocol(words) : Optional.empty();
    }

    private static Optional<String> ofProtocol(String words) {
        if (words.contains("not an SSL/TLS record")) {
            return Optional.of("this port does not speak TLS");
        }
        return CERTIFICATE_ALERT.matcher(words.toLowerCase(Locale.ROOT)).find()
                ? Optional.of("the node has refused the client certificate (" + words + ")")
                : Optional.empty();
    }

    private static boolean has(List<Throwable> causes, Class<? extends Throwable> kind) {
        return causes.stream().anyMatch(kind::isInstance);
    }
}
