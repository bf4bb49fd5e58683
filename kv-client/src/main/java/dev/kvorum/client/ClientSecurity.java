package dev.kvorum.client;

import dev.kvorum.client.wire.Access;
import dev.kvorum.client.wire.ClientCertificate;
import dev.kvorum.client.wire.Login;
import io.vertx.core.net.SSLEngineOptions;
import java.util.Objects;

/**
 * A client's credentials, and whom it trusts. Each part that is set replaces what the URI or the binding says. The
 * verification of certificates and names cannot be switched off. Immutable.
 */
public final class ClientSecurity {

    private final Access parts;

    private ClientSecurity(Access parts) {
        this.parts = parts;
    }

    /** Sets no part. */
    public static ClientSecurity none() {
        return new ClientSecurity(Access.OPEN);
    }

    /** Authenticates as the user who has this password. */
    public ClientSecurity withPassword(String password) {
        return withPassword(Login.ANY_USER, password);
    }

    /** Line ends after the password, as in a file, are dropped. */
    public ClientSecurity withPassword(String user, String password) {
        return with(new Access(false, new Login(user, Binding.withoutLineEnds(password)), null, null, null));
    }

    /** Trusts the CAs in this PEM text instead of those of the JVM. */
    public ClientSecurity withTrustedCa(String pem) {
        return with(new Access(false, null, Objects.requireNonNull(pem), null, null));
    }

    /**
     * Presents a client certificate, which authenticates the user whose {@code certificateName} it holds.
     *
     * @param chainPem the certificate, and then any intermediate CAs
     * @param keyPem its unencrypted key, in the form PKCS#1, PKCS#8 or EC
     */
    public ClientSecurity withCertificate(String chainPem, String keyPem) {
        return with(new Access(false, null, null, new ClientCertificate(chainPem, keyPem), null));
    }

    /** Replaces the JDK's TLS engine, for example with Vert.x's {@code OpenSSLEngineOptions} for BoringSSL. */
    public ClientSecurity withEngine(SSLEngineOptions engine) {
        return with(new Access(false, null, null, null, engine.copy()));
    }

    Access parts() {
        return parts;
    }

    private ClientSecurity with(Access part) {
        return new ClientSecurity(part.over(parts));
    }
}
