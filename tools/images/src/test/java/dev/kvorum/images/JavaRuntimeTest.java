package dev.kvorum.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaRuntimeTest {

    @Test
    void theTrustStoreHoldsOnlyTheBundleAndIsTheSameInEveryBuild(@TempDir Path directory) throws Exception {
        List<X509Certificate> two = trusted(Path.of(System.getProperty("java.home"), "lib/security/cacerts"))
                .subList(0, 2);
        var pem = new StringBuilder();
        for (X509Certificate ca : two) {
            pem.append("-----BEGIN CERTIFICATE-----\n")
                    .append(Base64.getMimeEncoder().encodeToString(ca.getEncoded()))
                    .append("\n-----END CERTIFICATE-----\n");
        }
        Path store = Files.writeString(directory.resolve("cacerts"), "the JDK's own");

        JavaRuntime.writeTrustStore(pem.toString(), store);
        JavaRuntime.writeTrustStore(pem.toString(), directory.resolve("again"));

        assertThat(trusted(store)).containsExactlyInAnyOrderElementsOf(two);
        assertThat(store).hasSameBinaryContentAs(directory.resolve("again"));
    }

    /** Reads the store without a password, as Java does by default. */
    private static List<X509Certificate> trusted(Path store) throws Exception {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(KeyStore.getInstance(store.toFile(), (char[]) null));
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }
}
