package dev.kvorum.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeysTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Credential CA = Issuer.ca("company", NOW);
    private static final Credential DOORS =
            Issuer.signed(CA, List.of("localhost", "127.0.0.1", "spiffe://shop/cart"), NOW, Duration.ofDays(1));
    private static final Credential PEER = Issuer.peer(List.of("localhost"));
    private static final Keys KEYS = new Keys(
            new Policy(List.of(0, 1), 0, Policy.Tls.REQUIRED, false),
            new TreeMap<>(Map.of(1, PEER)),
            DOORS,
            CA.chain());

    @Test
    void externalAddressIsReadAsItWasWrittenAndChecked() {
        for (String host : List.of("kv-1.example.com", "tls", "192.0.2.7", "::1", "2001:db8::")) {
            var policy = new Policy(List.of(1), 1, Policy.Tls.REQUIRED, false, new Policy.External(host, 6379));
            assertThat(Policy.parse(policy.text().getBytes(StandardCharsets.UTF_8)))
                    .isEqualTo(policy);
            byte[] bad = policy.text().replace("6379", "65536").getBytes(StandardCharsets.UTF_8);
            assertThatThrownBy(() -> Policy.parse(bad)).isInstanceOf(InvalidKeys.class);
        }
    }

    @Test
    void directoryGivesBackWhatWasWrittenLast(@TempDir Path directory) {
        KeyFiles.write(directory, Map.of("peer-7.key", bytes("former"), "ca.crt", bytes("other")));
        KeyFiles.write(directory, KEYS.files());

        assertThat(Keys.read(KeyFiles.read(directory))).isEqualTo(KEYS);
        assertThat(KeyFiles.hash(KeyFiles.read(directory)))
                .isEqualTo(KeyFiles.hash(KEYS.files()))
                .isNotEqualTo(KeyFiles.hash(KEYS.with(Policy.OPEN).files()));
        assertThat(directory.resolve("ca.crt")).exists();
    }

    @Test
    void chainInAnyOrderWithWindowsLineEndsAndABareEcKeyIsRead() throws IOException {
        String chain = "\uFEFF" + (CA.chainPem() + DOORS.chainPem()).replace("\n", "\r\n");

        assertThat(Credential.read(bytes(chain), bare("EC", DOORS.key())).chain())
                .containsExactly(DOORS.leaf(), CA.leaf());
    }

    @Test
    void bareRsaKeyIsRead() throws GeneralSecurityException, IOException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair pair = generator.generateKeyPair();

        assertThat(PrivateKeys.fitting(bare("RSA", pair.getPrivate()), pair.getPublic()))
                .contains(pair.getPrivate());
        assertThat(PrivateKeys.fitting(bare("RSA", pair.getPrivate()), CA.leaf().getPublicKey()))
                .isEmpty();
    }

    @Test
    void badFileIsNamedWithItsCause() {
        assertRefused("tls.key", CA.keyPem(), "does not match");
        assertRefused("peer-1.crt", PEER.chainPem().substring(0, 100), "cut off");
        assertRefused("client-ca.crt", "", "no certificate");
        assertRefused("policy.yaml", "{accept: [1], use: 1, tls: Optional}", "anonymous");
        assertRefused("policy.yaml", "accept: [1]\nuse: 2\ntls: Optional\nanonymous: true", "use is 2");
        assertRefused("policy.yaml", "{accept: [1], use: 1, tls: required, anonymous: true}", "Optional or Required");
    }

    @Test
    void onlyPinnedCertificatesAreTrusted() throws CertificateException {
        var trust = new PinnedTrust(List.of(PEER.leaf(), CA.leaf()));

        trust.checkClientTrusted(new X509Certificate[] {PEER.leaf()}, "EC");
        assertThatThrownBy(() -> trust.checkClientTrusted(new X509Certificate[] {DOORS.leaf(), CA.leaf()}, "EC"))
                .isInstanceOf(CertificateException.class);
    }

    private static void assertRefused(String file, String content, String cause) {
        SortedMap<String, byte[]> files = KEYS.files();
        files.put(file, bytes(content));
        assertThatThrownBy(() -> Keys.read(files))
                .isInstanceOf(InvalidKeys.class)
                .hasMessageContainingAll(file, cause);
    }

    private static byte[] bare(String algorithm, PrivateKey key) throws IOException {
        byte[] der = PrivateKeyInfo.getInstance(key.getEncoded())
                .parsePrivateKey()
                .toASN1Primitive()
                .getEncoded();
        return bytes(Pem.block(algorithm + " PRIVATE KEY", der));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
