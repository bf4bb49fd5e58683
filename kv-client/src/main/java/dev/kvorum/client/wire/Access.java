package dev.kvorum.client.wire;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.net.TCPSSLOptions;
import org.jspecify.annotations.Nullable;

/**
 * How a client's connections are secured, and as whom they log in.
 *
 * @param trustedPem the CAs that may have signed the nodes' certificate; null for those of the JVM
 * @param engine null for the TLS of the JDK
 */
public record Access(
        boolean usesTls,
        @Nullable Login login,
        @Nullable String trustedPem,
        @Nullable ClientCertificate certificate,
        @Nullable SSLEngineOptions engine) {

    public static final Access OPEN = new Access(false, null, null, null, null);

    /** The parts that are set here, and the others from {@code base}. */
    public Access over(Access base) {
        return new Access(
                usesTls || base.usesTls,
                login == null ? base.login : login,
                trustedPem == null ? base.trustedPem : trustedPem,
                certificate == null ? base.certificate : certificate,
                engine == null ? base.engine : engine);
    }

    /** Throws an {@link IllegalArgumentException} if a part is unreadable, or would have no effect. */
    public void check(Vertx vertx) {
        if (!usesTls && (trustedPem != null || certificate != null || engine != null)) {
            throw new IllegalArgumentException(
                    "a trusted CA, a client certificate and an engine need TLS; begin the URI with kvorums://");
        }
        if (certificate != null) {
            certificate.check(vertx);
        }
        try {
            if (trustedPem != null) {
                trustIn(trustedPem).loadKeyStore(vertx);
            }
        } catch (Exception unreadable) {
            throw new IllegalArgumentException(
                    "the trusted CA is not PEM text with certificates: " + unreadable.getMessage(), unreadable);
        }
    }

    void applyTo(TCPSSLOptions options) {
        options.setSsl(usesTls).setSslEngineOptions(engine);
        if (trustedPem != null) {
            options.setTrustOptions(trustIn(trustedPem));
        }
        if (certificate != null) {
            options.setKeyCertOptions(certificate.options());
        }
    }

    private static PemTrustOptions trustIn(String pem) {
        return new PemTrustOptions().addCertValue(Buffer.buffer(pem));
    }
}
