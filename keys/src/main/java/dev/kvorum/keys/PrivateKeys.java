package dev.kvorum.keys;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the private key of a certificate from PKCS#8, PKCS#1 or SEC 1. The JDK itself reads only the first. */
final class PrivateKeys {

    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final int LONG_FORM = 0x80;

    private PrivateKeys() {}

    /** The key in this PEM file; empty if it does not belong to this public key. */
    static Optional<PrivateKey> fitting(byte[] file, PublicKey counterpart) {
        byte[] pkcs8 = Stream.concat(
                        Pem.blocks(file, "PRIVATE KEY").stream(),
                        Pem.blocks(file, "RSA PRIVATE KEY", "EC PRIVATE KEY").stream()
                                .map(bare -> wrapped(bare, counterpart)))
                .findFirst()
                .orElseThrow(() -> new InvalidKeys("there is no private key in PEM form, or it is encrypted"));
        try {
            PrivateKey key =
                    KeyFactory.getInstance(counterpart.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            Signature signature =
                    Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(counterpart);
            return signature.verify(signed) ? Optional.of(key) : Optional.empty();
        } catch (GeneralSecurityException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** PKCS#8 is a version, the algorithm and the bare key. The encoding of a public key begins with the algorithm. */
    private static byte[] wrapped(byte[] bare, PublicKey counterpart) {
        byte[] encoded = counterpart.getEncoded();
        int start = 2 + (encoded[1] < 0 ? encoded[1] & 0x7f : 0);
        byte[] algorithm = Arrays.copyOfRange(encoded, start, start + 2 + (encoded[start + 1] & 0x7f));
        return der(SEQUENCE, new byte[] {2, 1, 0}, algorithm, der(OCTETS, bare));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        int digits = length < LONG_FORM ? 0 : Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
        var out = new ByteArrayOutputStream();
        out.write(tag);
        out.write(digits == 0 ? length : LONG_FORM | digits);
        for (int digit = digits - 1; digit >= 0; digit--) {
            out.write(length >> (digit * Byte.SIZE));
        }
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
