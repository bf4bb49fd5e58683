package dev.kvorum.server.keyring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.server.config.InvalidConfiguration;
import dev.kvorum.server.config.ServerConfig;
import io.netty.handler.ssl.OpenSslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyringIT {

    private static final Credential EXPIRED =
            Issuer.signed(KeysDirectory.CA, List.of("localhost"), Instant.EPOCH, Duration.ofDays(1));

    private final KeysDirectory keys;

    KeyringIT(@TempDir Path directory) {
        keys = new KeysDirectory(directory).write(1, 1);
    }

    @Test
    void boringSslIsUsedUnlessTheJdkIsAskedFor() {
        assertThat(keys.open("boringssl").now().door(DoorKind.RESP)).isInstanceOf(OpenSslContext.class);
        assertThat(keys.open("jdk").now().door(DoorKind.RESP)).isNotInstanceOf(OpenSslContext.class);
        assertThatThrownBy(() -> keys.open("other")).hasMessageContaining("KV_NODE_TLS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"policy.yaml", "peer-1.crt", "peer-1.key", "tls.crt", "tls.key", "client-ca.crt"})
    void aBadFileKeepsTheFormerKeysAndStopsAStart(String file) throws IOException {
        Keyring keyring = keys.open("boringssl");
        LoadedKeys former = keyring.now();
        Files.writeString(keys.path().resolve(file), KeysDirectory.peer(2).keyPem());
        keyring.reread();
        assertThat(keyring.now()).isSameAs(former);
        assertThat(keyring.problem())
                .contains(file)
                .doesNotContain(KeysDirectory.peer(2).keyPem().lines().toList().get(1));
        assertThatThrownBy(() -> ServerConfig.load(null, keys.variables("boringssl")))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining(file);
        keys.write(1, 1);
        keyring.reread();
        assertThat(keyring.problem()).isNull();
    }

    @Test
    void anExpiredCertificateStartsANodeButReplacesNoValidOne() {
        Keyring keyring = keys.write(EXPIRED, 1, 1).open("boringssl");
        keys.write(EXPIRED, 1, 1, 2);
        keyring.reread();
        assertThat(keyring.policy().accept()).containsExactly(1, 2);
        keys.write(1, 1);
        keyring.reread();
        keys.write(EXPIRED, 1, 1);
        keyring.reread();
        assertThat(keyring.problem()).contains("tls.crt", "expired");
        assertThat(keyring.now().certificateEnd())
                .contains(KeysDirectory.DOORS.leaf().getNotAfter().toInstant());
    }

    @Test
    void aDatagramCountsOnlyIfWholeAndSignedByAnAcceptedKey() {
        byte[] packet = new byte[1_200];
        LoadedKeys first = keys.open("jdk").now();
        byte[] datagram = first.signed(packet);
        assertThat(datagram).hasSizeLessThanOrEqualTo(1_232);
        assertThat(keys.write(2, 1, 2).open("boringssl").now().verified(datagram))
                .contains(packet);
        assertThat(keys.write(2, 2).open("boringssl").now().verified(datagram)).isEmpty();
        assertThat(first.verified(packet)).isEmpty();
        for (int at = 0; at < datagram.length; at++) {
            byte[] changed = datagram.clone();
            changed[at] ^= 1;
            assertThat(first.verified(changed)).isEmpty();
            assertThat(first.verified(Arrays.copyOf(datagram, at))).isEmpty();
        }
        assertThat(keys.write(0, 0, 1).open("boringssl").now().signed(packet)).isEqualTo(packet);
    }

    @Test
    void anotherKeyUnderTheSameNumberIsAnotherKey() throws IOException {
        LoadedKeys lost = keys.open("boringssl").now();
        Files.writeString(
                keys.path().resolve("peer-1.key"), KeysDirectory.peer(2).keyPem());
        Files.writeString(
                keys.path().resolve("peer-1.crt"), KeysDirectory.peer(2).chainPem());
        LoadedKeys anew = keys.open("boringssl").now();
        assertThat(anew.accepts(lost.usedName())).isFalse();
        assertThat(anew.verified(lost.signed(new byte[1]))).isEmpty();
    }

    @Test
    void byDefaultOnlyAClientCaBringsTheJdk() throws Exception {
        Map<String, String> variables = Map.of("KV_NODE_KEYS", keys.path().toString());
        LoadedKeys with = Keyring.open(variables).now();
        Files.delete(keys.path().resolve("client-ca.crt"));
        LoadedKeys without = Keyring.open(variables).now();
        for (DoorKind kind : DoorKind.values()) {
            assertThat(with.door(kind)).isNotInstanceOf(OpenSslContext.class);
            assertThat(without.door(kind)).isInstanceOf(OpenSslContext.class);
        }
    }
}
