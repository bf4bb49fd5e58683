package dev.kvorum.cli.manage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.Run;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Pem;
import dev.kvorum.keys.Policy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeysCommandTest {

    @TempDir
    Path directory;

    @Test
    void threeRotationsReplaceThePeerKey() throws Exception {
        Keys first = run("init", "a.example", "10.0.0.1");
        assertThat(run("rotate").policy()).isEqualTo(new Policy(List.of(1, 2), 1, Policy.Tls.OPTIONAL, true));
        assertThat(run("rotate").policy()).isEqualTo(new Policy(List.of(1, 2), 2, Policy.Tls.OPTIONAL, true));
        Keys last = run("rotate");
        assertThat(last.policy().accept()).containsExactly(2);
        assertThat(last.doors()).isEqualTo(first.doors());
        assertThat(directory.resolve("nodes/peer-1.key")).doesNotExist();
    }

    @Test
    void aRenewedCertificateHasTheNewHostsAndTheSameCa() throws Exception {
        Keys first = run("init", "a.example");
        X509Certificate ca = Pem.certificates(Files.readAllBytes(directory.resolve("ca.crt")))
                .getFirst();
        Keys renewed = run("renew", "b.example");
        X509Certificate doors = Objects.requireNonNull(renewed.doors()).leaf();
        doors.verify(ca.getPublicKey());
        assertThat(doors.getSubjectAlternativeNames()).containsExactly(List.of(2, "b.example"));
        assertThat(renewed.peers()).isEqualTo(first.peers());
    }

    @Test
    void initOverwritesNothing() throws Exception {
        run("init", "a.example");
        assertThat(Run.of("keys", "init", directory.toString(), "a.example").err())
                .contains("is not empty");
    }

    private Keys run(String change, String... hosts) throws Exception {
        List<String> words = new ArrayList<>(List.of("keys", change, directory.toString()));
        words.addAll(List.of(hosts));
        assertThat(Run.of(words.toArray(String[]::new)).code()).isZero();
        return Keys.read(KeyFiles.read(directory.resolve("nodes")));
    }
}
