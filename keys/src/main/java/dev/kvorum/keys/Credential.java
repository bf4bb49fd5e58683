package dev.kvorum.keys;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A private key with its certificate, followed by those of its issuers. */
public record Credential(PrivateKey key, List<X509Certificate> chain) {

    public Credential {
        chain = List.copyOf(chain);
    }

    /** Reads two PEM files. The certificates may be in any order; one of them must fit the key, which is RSA or EC. */
    public static Credential read(byte[] certificates, byte[] key) {
        List<X509Certificate> all = Pem.certificates(certificates);
        return all.stream()
                .flatMap(leaf ->
                        PrivateKeys.fitting(key, leaf.getPublicKey())
                                .map(fit -> new Credential(fit, ordered(leaf, all)))
                                .stream())
                .findFirst()
                .orElseThrow(() ->
                        new InvalidKeys("the private key does not match the certificate, or is neither RSA nor EC"));
    }

    private static List<X509Certificate> ordered(X509Certificate leaf, List<X509Certificate> all) {
        var chain = new ArrayList<X509Certificate>();
        Optional<X509Certificate> next = Optional.of(leaf);
        while (next.isPresent()) {
            chain.add(next.get());
            next = all.stream()
                    .filter(other -> other.getSubjectX500Principal()
                                    .equals(chain.getLast().getIssuerX500Principal())
                            && !chain.contains(other))
                    .findFirst();
        }
        return chain;
    }

    public X509Certificate leaf() {
        return chain.getFirst();
    }

    /** The key as PKCS#8. */
    public String keyPem() {
        return Pem.block("PRIVATE KEY", key.getEncoded());
    }

    public String chainPem() {
        return Pem.text(chain);
    }

    /** Throws {@link InvalidKeys} unless every certificate of the chain is valid at this time. */
    public void requireValid(Instant now) {
        for (X509Certificate link : chain) {
            String which = link.equals(leaf()) ? "the certificate" : "the certificate of an issuer";
            if (now.isAfter(link.getNotAfter().toInstant())) {
                throw new InvalidKeys(
                        which + " expired at " + link.getNotAfter().toInstant());
            }
            if (now.isBefore(link.getNotBefore().toInstant())) {
                throw new InvalidKeys(
                        which + " is not valid before " + link.getNotBefore().toInstant());
            }
        }
    }

    @Override
    public String toString() {
        return "certificate " + leaf().getSerialNumber().toString(16);
    }
}
