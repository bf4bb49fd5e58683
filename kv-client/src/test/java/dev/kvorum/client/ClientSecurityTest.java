package dev.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.client.wire.Access;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.ClusterUri;
import dev.kvorum.client.wire.Login;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how URIs, bindings and what an application gives are read and combined. */
class ClientSecurityTest {

    private static final Vertx VERTX = Vertx.vertx();
    private static final ClientSecurity NONE = ClientSecurity.none();
    private static final Credential CA = Issuer.ca("ours", Instant.EPOCH);
    private static final Access TLS =
            ClusterUri.parse("kvorums://shop:s3cret@a").access();

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "shop:pw shop pw",
                ":pw default pw",
                "pw default pw",
                "ns.shop:a+b/c=:@,%25%C3%A4 ns.shop a+b/c=:@,%ä"
            })
    void aUriHoldsCredentials(String written, String user, String password) {
        ClusterUri uri = ClusterUri.parse("kvorums://" + written + "@a,b:7");
        assertThat(uri.access()).isEqualTo(new Access(true, new Login(user, password), null, null, null));
        assertThat(uri.seeds()).containsExactly(new Address("a", 6379), new Address("b", 7));
        assertThat(uri.toString()).doesNotContain(password);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rediss://u:s3cret@a",
                "kvorums://u:s3cret",
                "kvorums://u:s3cret%@a",
                "kvorums://u:s3cret@",
                "kvorums://s3cret:@a"
            })
    void aMalformedUriIsNotQuoted(String uri) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterUri.parse(uri))
                .withMessageNotContaining("s3cret")
                .withNoCause();
    }

    @Test
    void aTrustedCaWithoutTlsIsRefused() {
        assertThatThrownBy(() -> new CurrentAccess(VERTX, Access.OPEN, NONE.withTrustedCa(CA.chainPem())))
                .hasMessageContaining("kvorums://");
    }

    @Test
    void anUpdateKeepsThePartsThatItDoesNotSet() {
        CurrentAccess access = new CurrentAccess(VERTX, TLS, NONE.withPassword("given\r\n"));
        access.update(NONE.withCertificate(CA.chainPem(), CA.keyPem().replace("\n", "\r\n")));
        assertThat(access.get().login()).isEqualTo(new Login("default", "given"));
        assertThat(access.get().certificate()).isNotNull();
        assertThat(access.get().toString()).doesNotContain("given", "PRIVATE");
    }

    @Test
    void anUnusableUpdateChangesNothing() {
        CurrentAccess access = new CurrentAccess(VERTX, TLS, NONE);
        String otherKey = Issuer.ca("theirs", Instant.EPOCH).keyPem();
        assertThatThrownBy(() -> access.update(NONE.withCertificate(CA.chainPem(), otherKey)))
                .hasMessageContaining("does not fit");
        assertThatThrownBy(() -> access.update(NONE.withCertificate(CA.keyPem(), CA.chainPem())))
                .hasMessageContaining("client certificate");
        assertThatThrownBy(() -> access.update(NONE.withTrustedCa("ca.crt"))).hasMessageContaining("not PEM text");
        access.update(NONE);
        assertThat(access.get()).isEqualTo(TLS);
    }

    @Test
    void aBindingIsFollowedOnlyWhileItIsUsable(@TempDir Path directory) throws IOException {
        Binding binding = new Binding(directory);
        assertThatThrownBy(binding::seed).hasMessageContaining("host is missing");
        mount(directory, "a", "first\r\n", CA);
        assertThat(binding.seed()).isEqualTo(new Address("a", 6379));
        CurrentAccess access = new CurrentAccess(VERTX, binding.access(Access.OPEN), NONE);

        Files.delete(directory.resolve("password"));
        access.reread(binding);
        assertThat(access.get().login()).isEqualTo(new Login("shop", "first"));

        Credential next = Issuer.ca("next", Instant.EPOCH);
        mount(directory, "a", "second", next);
        access.reread(binding);
        assertThat(access.get())
                .isEqualTo(new Access(
                        true, new Login("shop", "second"), next.chainPem().strip(), null, null));
    }

    static void mount(Path directory, String host, String password, Credential ca) throws IOException {
        Files.writeString(directory.resolve("host"), host);
        Files.writeString(directory.resolve("port"), "6380");
        Files.writeString(directory.resolve("ssl"), "true");
        Files.writeString(directory.resolve("username"), "shop");
        Files.writeString(directory.resolve("password"), password);
        Files.writeString(directory.resolve("ca.crt"), ca.chainPem());
    }
}
