package dev.kvorum.operator.plan.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.Pem;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Runs whole passes over a cluster whose certificate is the operator's, or the user's. */
class DoorCertificateTest {

    private static final List<String> NAMES = List.of("demo-kv.default.svc", "*.demo-nodes.default.svc");
    private static final String SUPPLIED = "security: {tls: Required, anonymous: false, certificateSecret: kv}";
    private static final Duration REREAD = Duration.ofSeconds(30);
    private static final Duration YEAR = Duration.ofDays(365);

    private final Ground ground = Ground.ofThree().runUntilIdle();
    private final X509Certificate first = shown();
    private final X509Certificate firstCa = ground.keys().trusted().getFirst();
    private final Credential company = Issuer.ca("company", ground.now());

    @Test
    void certificateNamesTheServicesAndTheNodes() throws CertificateParsingException {
        assertThat(first.getSubjectAlternativeNames().stream().map(name -> String.valueOf(name.get(1))))
                .containsAll(NAMES)
                .contains("demo-kv", "demo-kv.default.svc.cluster.local", "localhost");
    }

    @Test
    void certificateIsRenewedAfterAThirdOfItsLifeAndOnRequest() {
        ground.runAfter(Duration.ofDays(121));
        assertThat(shown()).isEqualTo(first);
        ground.runAfter(Duration.ofDays(1));
        X509Certificate second = shown();
        assertThat(second.getNotAfter()).isAfter(first.getNotAfter());

        ground.annotate("renew-certificate", "now");
        ground.runUntilIdle();

        assertThat(shown()).isNotEqualTo(second);
        assertThat(ground.keys().trusted()).containsExactly(firstCa);
    }

    @Test
    void certificateAndCaAreRenewedWhileNoNodeAnswers() throws GeneralSecurityException {
        ground.end("demo-zone-a-0", "demo-zone-b-0", "demo-zone-c-0");

        ground.runAfter(YEAR.multipliedBy(11));

        shown().verify(firstCa.getPublicKey());
        assertThat(shown().getIssuerX500Principal()).isEqualTo(firstCa.getSubjectX500Principal());
        assertThat(shown().getNotAfter()).isAfter(ground.now());
        assertThat(ground.keys().trusted())
                .singleElement()
                .satisfies(ca -> assertThat(ca.getNotAfter()).isAfter(shown().getNotAfter()));
    }

    @Test
    void newCaSignsAfterTheOverlapAndTheFormerGoesOnceNoNodeNeedsIt() throws GeneralSecurityException {
        ground.annotate("replace-ca", "now");
        X509Certificate next = ground.runUntilIdle().keys().trusted().getLast();
        ground.annotate("renew-certificate", "meanwhile");
        ground.runAfter(Duration.ofDays(29));
        shown().verify(firstCa.getPublicKey());

        ground.nodes.keys.delay(ground.address("demo-zone-a-0"));
        ground.runAfter(Duration.ofDays(1));
        shown().verify(next.getPublicKey());
        assertThat(ground.keys().trusted()).containsExactlyInAnyOrder(firstCa, next);

        ground.nodes.keys.catchUp();
        assertThat(ground.runUntilIdle().keys().trusted()).containsExactly(next);
    }

    @Test
    void lostCaIsReplacedWithAnOverlapAndThePeerKeyStays() throws GeneralSecurityException {
        List<X509Certificate> peers = ground.keys().peerCertificates();
        ground.api.delete(Secret.class, "demo-ca");

        assertThat(ground.runAfter(REREAD).keys().trusted()).hasSize(2).contains(firstCa);
        assertThat(shown()).isEqualTo(first);

        assertThat(ground.runAfter(Duration.ofDays(30)).keys().trusted())
                .hasSize(1)
                .doesNotContain(firstCa);
        shown().verify(ground.keys().trusted().getFirst().getPublicKey());
        assertThat(ground.keys().peerCertificates()).isEqualTo(peers);
    }

    @Test
    void everyNewIssuerIsPublishedBeforeItsCertificateIsServed() throws GeneralSecurityException {
        Credential good = signed(NAMES, YEAR);
        ground.api.putSecret("kv", files(good));
        ground.apply(SUPPLIED);
        assertOverlap(first, firstCa, company.leaf());

        Credential other = Issuer.ca("other", ground.now());
        Credential next = Issuer.signed(other, NAMES, ground.now(), YEAR);
        ground.api.putSecret(
                "kv", Map.of("tls.crt", next.chainPem(), "tls.key", next.keyPem(), "ca.crt", other.chainPem()));
        ground.runAfter(REREAD);
        assertOverlap(good.leaf(), company.leaf(), other.leaf());

        ground.apply("security: {tls: Required, anonymous: false}");
        assertOverlap(next.leaf(), other.leaf(), firstCa);
    }

    @Test
    void theOverlapSurvivesABadSecretAndEndsLongBeforeTheFormerCertificate() {
        Credential brief = signed(NAMES, Duration.ofDays(9));
        useAtOnce(brief);
        Credential other = Issuer.ca("other", ground.now());
        Credential next = Issuer.signed(other, NAMES, ground.now(), YEAR);
        var files = Map.of("tls.crt", next.chainPem(), "tls.key", next.keyPem(), "ca.crt", other.chainPem());
        ground.api.putSecret("kv", files);
        ground.runAfter(REREAD).runAfter(Duration.ofDays(2));
        assertThat(shown()).isEqualTo(brief.leaf());

        assertRefused(Map.of("tls.crt", "text"), "tls.key");
        ground.api.putSecret("kv", files);
        ground.runAfter(Duration.ofDays(1));
        assertThat(shown()).isEqualTo(next.leaf());
    }

    @Test
    void aRenewalByTheSameCaIsServedAtOnceAlsoWithoutCaCrt() {
        useAtOnce(signed(NAMES, YEAR));

        Credential renewed = signed(NAMES, YEAR);
        ground.api.putSecret("kv", Map.of("tls.crt", renewed.chainPem(), "tls.key", renewed.keyPem(), "ca.crt", ""));
        assertThat(ground.runAfter(REREAD).keys().trusted()).isEmpty();
        assertThat(shown()).isEqualTo(renewed.leaf());

        // An application that starts during the overlap trusts only ca.crt.
        ground.apply("security: {tls: Required, anonymous: false}");
        assertThat(shown()).isEqualTo(renewed.leaf());
        assertThat(ground.keys().trusted()).containsExactlyInAnyOrder(renewed.leaf(), firstCa);
    }

    @Test
    void aRequestEndsTheOverlapOfTheOperatorsCaToo() throws GeneralSecurityException {
        ground.annotate("replace-ca", "now");
        X509Certificate next = ground.runUntilIdle().keys().trusted().getLast();

        ground.annotate("switch-ca", "now");
        assertThat(ground.runUntilIdle().keys().trusted()).containsExactly(next);
        shown().verify(next.getPublicKey());
    }

    @Test
    void aNewClusterWhoseSecretIsLateNeedsNoOverlap() {
        Ground young = Ground.ofThree();
        young.change(SUPPLIED);
        young.keepPending("demo-zone-a-0");
        young.runUntilIdle().api.putSecret("kv", files(signed(NAMES, YEAR)));

        assertThat(young.runAfter(REREAD).keys().trusted()).contains(company.leaf());
        assertThat(Objects.requireNonNull(young.keys().keys().doors()).leaf().getIssuerX500Principal())
                .isEqualTo(company.leaf().getSubjectX500Principal());
    }

    @Test
    void badSecretIsNamedWithItsCauseAndChangesNothing() {
        Credential good = signed(NAMES, YEAR);
        useAtOnce(good);

        assertRefused(files(signed(List.of("other.example"), YEAR)), "does not name demo-kv.default.svc");
        assertRefused(files(signed(List.of("*.default.svc"), YEAR)), "does not name demo-zone-a-0.demo-nodes");
        assertRefused(files(signed(NAMES, Duration.ofSeconds(1))), "expired");
        assertRefused(Map.of("tls.crt", good.chainPem(), "tls.key", company.keyPem()), "does not match");
        assertRefused(Map.of("tls.crt", good.chainPem()), "has no tls.key");
        assertRefused(Map.of("tls.crt", "x".repeat(200_000), "tls.key", good.keyPem()), "larger than");
        assertRefused(Map.of("tls.crt", good.chainPem(), "tls.key", good.keyPem(), "ca.crt", "text"), "ca.crt");
        assertRefused(
                Map.of("tls.crt", good.chainPem(), "tls.key", good.keyPem(), "ca.crt", Pem.text(List.of(firstCa))),
                "is not signed by");

        ground.api.putSecret("kv", files(good));
        assertThat(ground.runAfter(REREAD).condition(ConditionType.SECURE).status())
                .isEqualTo("True");
    }

    @Test
    void ownCertificateServesAndIsRenewedUntilTheUsersSecretExists() {
        ground.change(SUPPLIED);

        ground.runAfter(YEAR.multipliedBy(2));

        assertThat(shown().getNotAfter()).isAfter(ground.now());
        assertThat(ground.keys().policy().anonymous()).isFalse();
        assertThat(ground.message(ConditionType.SECURE)).contains("Secret kv", "does not exist");
    }

    @Test
    void clientCaIsCopiedKeptWhileBadAndRemovedWithItsField() {
        ground.api.putSecret("kv", Map.of("ca.crt", company.chainPem()));
        ground.change("security: {tls: Required, anonymous: false, clientCaSecret: kv}");
        assertThat(ground.runUntilIdle().keys().keys().clientCas()).containsExactly(company.leaf());

        assertRefused(Map.of("other", "text"), "has no ca.crt");

        ground.change("security: {tls: Required, anonymous: false}");
        assertThat(ground.runUntilIdle().keys().keys().clientCas()).isEmpty();
    }

    private void useAtOnce(Credential credential) {
        ground.api.putSecret("kv", files(credential));
        ground.annotate("switch-ca", "now");
        ground.apply(SUPPLIED);
        assertThat(shown()).isEqualTo(credential.leaf());
    }

    private void assertOverlap(X509Certificate former, X509Certificate formerCa, X509Certificate nextCa)
            throws GeneralSecurityException {
        ground.restartOperator();
        ground.runAfter(Duration.ofDays(29));
        assertThat(shown()).isEqualTo(former);
        assertThat(ground.keys().trusted()).containsExactlyInAnyOrder(formerCa, nextCa);
        assertThat(ground.message(ConditionType.SECURE)).contains("keys switch-ca");

        assertThat(ground.runAfter(Duration.ofDays(1)).keys().trusted()).containsExactly(nextCa);
        shown().verify(nextCa.getPublicKey());
        assertThat(ground.events("Warning"))
                .noneMatch(event -> event.getMessage().contains("must reload"));
    }

    private void assertRefused(Map<String, String> files, String cause) {
        String hash = ground.keys().hash();
        ground.api.putSecret("kv", files);

        assertThat(ground.runAfter(REREAD).keys().hash()).isEqualTo(hash);
        ground.assertCondition(ConditionType.SECURE, "CertificateInvalid", "Secret kv", cause);
        assertThat(ground.condition(ConditionType.READY).status()).isEqualTo("True");
    }

    private Credential signed(List<String> names, Duration life) {
        return Issuer.signed(company, names, ground.now(), life);
    }

    private Map<String, String> files(Credential credential) {
        return Map.of("tls.crt", credential.chainPem(), "tls.key", credential.keyPem(), "ca.crt", company.chainPem());
    }

    private X509Certificate shown() {
        return Objects.requireNonNull(ground.keys().keys().doors()).leaf();
    }
}
