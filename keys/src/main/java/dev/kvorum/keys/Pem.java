package dev.kvorum.keys;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads and writes PEM (RFC 7468). Text around the blocks, a byte order mark and CRLF do not matter. */
public final class Pem {

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]++)-----([^-]*+)(-----END \\1-----)?");

    private Pem() {}

    /** The certificates of a file, in its order. Throws {@link InvalidKeys} if it has none, or a damaged one. */
    public static List<X509Certificate> certificates(byte[] file) {
        List<X509Certificate> certificates =
                blocks(file, "CERTIFICATE").stream().map(Pem::certificate).toList();
        if (certificates.isEmpty()) {
            throw new InvalidKeys("there is no certificate in PEM form");
        }
        return certificates;
    }

    public static String text(List<X509Certificate> certificates) {
        var text = new StringBuilder();
        try {
            for (X509Certificate certificate : certificates) {
                text.append(block("CERTIFICATE", certificate.getEncoded()));
            }
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that was read has an encoding", e);
        }
        return text.toString();
    }

    static String block(String label, byte[] content) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    /** The contents of the blocks that have one of these labels. */
    static List<byte[]> blocks(byte[] file, String... labels) {
        return BLOCK.matcher(new String(file, StandardCharsets.ISO_8859_1))
                .results()
                .filter(block -> List.of(labels).contains(block.group(1)))
                .map(Pem::content)
                .toList();
    }

    private static byte[] content(MatchResult block) {
        if (block.group(3) == null) {
            throw new InvalidKeys("a block " + block.group(1) + " is cut off, or encrypted");
        }
        try {
            return Base64.getDecoder().decode(block.group(2).replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new InvalidKeys("a block " + block.group(1) + " is not valid Base64");
        }
    }

    private static X509Certificate certificate(byte[] der) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
        } catch (CertificateException | RuntimeException e) {
            throw new InvalidKeys("a certificate is damaged");
        }
    }
}
