package dev.kvorum.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Users;
import dev.kvorum.keys.Credential;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.FakeUsers;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.keyring.KeysDirectory;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RespCertificatesIT {

    private static final Credential SHOP = KeysDirectory.signed("shop.example", "spiffe://test/shop");
    private static final String WHO = "ACL WHOAMI\r\n";
    private static final String AS_BOSS = "AUTH " + FakeUsers.password("boss") + "\r\n";

    @AutoClose
    private final DoorFixture fixture = new DoorFixture();

    private final int port;

    RespCertificatesIT(@TempDir Path directory) {
        var config = DoorFixture.config(Map.of(
                "KV_NODE_KEYS", new KeysDirectory(directory).write(0, 0).path().toString()));
        port = fixture.listen(fixture.respDoor(config.doors()));
        fixture.node.policy(FakeUsers.NO_PLAIN);
        fixture.node.users(FakeUsers.of(FakeUsers.user("shop", "orders"), FakeUsers.user("boss", "default")));
    }

    @Test
    void aCertificateLogsInUnlessAPasswordDoes() throws Exception {
        assertThat(talk(SHOP, WHO + AS_BOSS + WHO + "RESET\r\n" + WHO))
                .containsSubsequence("shop", "boss", "+RESET", "shop");
    }

    @Test
    void aCertificateOfNoUserIsNotAnonymous() throws Exception {
        assertThat(talk(null, WHO)).contains("default");
        assertThat(talk(KeysDirectory.signed("other.example"), WHO + AS_BOSS + WHO))
                .startsWith("-NOAUTH ")
                .contains("boss");

        fixture.node.users(null);
        assertThat(talk(SHOP, WHO)).startsWith("-LOADING ");
    }

    @Test
    void deletingTheUserClosesItsConnection() throws Exception {
        try (RawSocket socket = connect(SHOP)) {
            assertThat(socket.send(WHO).read(10)).contains("shop");
            fixture.node.users(Users.NONE);

            assertThat(socket.readUntilGone()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"Ed25519,255", "Ed448,448", "EC,384", "EC,521", "RSA,2048"})
    void everyUsualKindOfKeyLogsIn(String algorithm, int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        X509Certificate like = SHOP.leaf();
        var signed = new JcaX509v3CertificateBuilder(
                        KeysDirectory.CA.leaf(),
                        like.getSerialNumber(),
                        like.getNotBefore(),
                        like.getNotAfter(),
                        like.getSubjectX500Principal(),
                        pair.getPublic())
                .copyAndAddExtension(Extension.subjectAlternativeName, false, like)
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(KeysDirectory.CA.key()));
        var own = new Credential(pair.getPrivate(), List.of(new JcaX509CertificateConverter().getCertificate(signed)));

        assertThat(talk(own, WHO)).contains("shop");
    }

    private String talk(@Nullable Credential own, String sent) throws Exception {
        try (RawSocket socket = connect(own)) {
            return socket.send(sent + "QUIT\r\n").readAll();
        }
    }

    private RawSocket connect(@Nullable Credential own) throws Exception {
        var sockets = KeysDirectory.client(KeysDirectory.DOORS, own).getSocketFactory();
        return new RawSocket(sockets.createSocket(InetAddress.getLoopbackAddress(), port));
    }
}
