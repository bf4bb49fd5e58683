package dev.kvorum.client.wire;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import javax.net.ssl.X509KeyManager;

/** The certificate chain that a client shows, and its key, both as PEM. */
public record ClientCertificate(String chainPem, String keyPem) {

    PemKeyCertOptions options() {
        return new PemKeyCertOptions().setCertValue(Buffer.buffer(chainPem)).setKeyValue(Buffer.buffer(keyPem));
    }

    /** Refuses what would otherwise show only as a connection that the node closes. */
    void check(Vertx vertx) {
        try {
            var keys = (X509KeyManager) options().getKeyManagerFactory(vertx).getKeyManagers()[0];
            String alias = keys.chooseClientAlias(new String[] {"EC", "RSA"}, null, null);
            requireFit(keys.getPrivateKey(alias), keys.getCertificateChain(alias)[0].getPublicKey());
        } catch (Exception unusable) {
            throw new IllegalArgumentException(
                    "the client certificate cannot be used (" + unusable.getMessage()
                            + "); give its chain as PEM, leaf first, and its unencrypted RSA or EC key",
                    unusable);
        }
    }

    private static void requireFit(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        Signature signature =
                Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        if (!signature.verify(signed)) {
            throw new SignatureException("the key does not fit the certificate");
        }
    }

    @Override
    public String toString() {
        return "ClientCertificate[***]";
    }
}
