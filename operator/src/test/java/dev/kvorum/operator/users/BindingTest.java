package dev.kvorum.operator.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.user.KVUserStatus;
import dev.kvorum.operator.users.plan.ClusterSeen;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BindingTest {

    private static final String APP = "data/app";
    private static final String SUPPLIED = "password: {secretName: own}\n";
    private static final String GOOD = "twenty-characters-ok";

    private final UserGround ground = new UserGround();

    @Test
    void bindingHasAllThatAClientNeeds() {
        ground.apply(APP, "");

        String password = ground.password(APP);
        assertThat(password).matches("[0-9a-f]{64}");
        assertThat(ground.binding(APP))
                .hasSize(10)
                .containsEntry("type", "redis")
                .containsEntry("provider", "kvorum")
                .containsEntry("host", "demo-kv.data.svc")
                .containsEntry("port", "6380")
                .containsEntry("username", "app")
                .containsEntry("password", password)
                .containsEntry("ssl", "true")
                .containsEntry("uri", "rediss://app:" + password + "@demo-kv.data.svc:6380")
                .containsEntry("http-uri", "https://app:" + password + "@demo-kv.data.svc:8080")
                .containsEntry("ca.crt", "first CA");
        assertThat(ground.user(APP).getStatus().binding()).isEqualTo(new KVUserStatus.Binding("app-kvuser"));
        assertThat(ground.user(APP).getStatus().observedGeneration()).isOne();
        assertThat(ground.ready(APP).status()).isEqualTo("True");
        assertThat(ground.stored("app").toString()).doesNotContain(password);
    }

    @Test
    void caFollowsInOnePassEvenWithoutALeader() {
        ground.apply(APP, "");
        ground.silent.addAll(FakeAccounts.PODS);

        ground.tls = Optional.of(new ClusterSeen.Tls("both CAs"));
        ground.pass();
        assertThat(ground.binding(APP)).containsEntry("ca.crt", "both CAs");

        ground.tls = Optional.of(new ClusterSeen.Tls(""));
        ground.pass();
        assertThat(ground.binding(APP)).doesNotContainKey("ca.crt").containsEntry("ssl", "true");
    }

    @Test
    void bindingGoesFromPlainToTlsAndNeverBack() {
        ground.tls = Optional.empty();
        ground.apply(APP, "");
        assertThat(ground.binding(APP).get("uri")).startsWith("redis://");

        ground.tls = Optional.of(new ClusterSeen.Tls("a CA"));
        ground.settle();
        ground.tls = Optional.empty();
        ground.settle();

        assertThat(ground.binding(APP)).containsEntry("ssl", "true").containsEntry("ca.crt", "a CA");
    }

    @Test
    void secretOfSomebodyElseIsLeftAlone() {
        ground.supply(APP + "-kvuser", GOOD);
        ground.apply(APP, "");

        assertThat(ground.writes).containsExactly("status");
        assertThat(ground.ready(APP).reason()).isEqualTo("NameTaken");
        assertThat(ground.user(APP).getStatus().binding()).isNull();
    }

    @Test
    void secretThatReplacedTheBindingSinceItWasReadIsLeftAlone() {
        ground.apply(APP, "");
        ground.supply(APP + "-kvuser", GOOD);

        ground.tls = Optional.of(new ClusterSeen.Tls("both CAs"));
        ground.pass();
        ground.pass();

        assertThat(ground.binding(APP)).isEqualTo(Map.of("password", GOOD));
        assertThat(ground.accounts.stored).isEmpty();
    }

    @Test
    void bindingFromABackupKeepsItsPassword() {
        ground.apply(APP, "");
        String password = ground.password(APP);

        ground.users.clear();
        ground.bindingSecret(APP).getMetadata().setOwnerReferences(List.of());
        ground.apply(APP, "");

        assertThat(ground.password(APP)).isEqualTo(password);
        assertThat(ground.writes).doesNotContain("delete");
        assertThat(ground.bindingSecret(APP).hasOwnerReferenceFor(ground.user(APP)))
                .isTrue();
    }

    @Test
    void aPasswordOutlivesItsKVUserIfTheVolumesOutliveTheCluster() {
        ground.apply(APP, "");
        String password = ground.password(APP);
        ground.keepsVolumes = true;
        ground.settle();
        assertThat(ground.bindingSecret(APP).getMetadata().getOwnerReferences()).isEmpty();

        ground.users.clear();
        ground.settle();
        assertThat(ground.nodesAdmitting(password)).isZero();

        ground.apply(APP, "");
        assertThat(ground.password(APP)).isEqualTo(password);
        assertThat(ground.nodesAdmitting(password)).isEqualTo(3);
    }

    @Test
    void aRedisOfItsOwnDoesNotReplaceTheBucketOfAUser() {
        ground.apply(APP, "");
        ground.askWithoutDefault(APP, "redis: true");
        ground.settle();

        assertThat(ground.ready(APP).reason()).isEqualTo("KeysElsewhere");
        assertThat(ground.stored("app").defaultBucket()).isEqualTo("shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {GOOD, GOOD + "\n", GOOD + "\r\n", "\uFEFF" + GOOD + "\r\n\r\n"})
    void whatEditorsAddIsNoPartOfAPassword(String text) {
        ground.supply("data/own", text);
        ground.apply(APP, SUPPLIED);

        assertThat(ground.password(APP)).isEqualTo(GOOD);
        assertThat(ground.nodesAdmitting(GOOD)).isEqualTo(3);
    }

    @Test
    void anyPasswordSurvivesTheUris() {
        String password = "a b+c%41:@/?#[]&=ü€\\\"'$";
        ground.supply("data/own", password);
        ground.apply(APP, SUPPLIED);

        assertThat(Stream.of("uri", "http-uri")
                        .map(key -> URI.create(ground.binding(APP).getOrDefault(key, ""))
                                .getUserInfo()))
                .containsOnly("app:" + password);
    }

    static Stream<Bad> badPasswords() {
        return Stream.of(
                Bad.of(GOOD.substring(1) + "\n", "fewer than 20"),
                Bad.of("", "fewer than 20"),
                Bad.of(GOOD.repeat(52), "more than 1024"),
                Bad.of(GOOD + "\n" + GOOD, "several lines"),
                Bad.of(GOOD + " ", "space"),
                new Bad(Map.of("password", GOOD.getBytes(StandardCharsets.UTF_16)), "not UTF-8"),
                new Bad(Map.of(), "no key password"));
    }

    @ParameterizedTest
    @MethodSource("badPasswords")
    void badPasswordIsNamedWhileTheFormerStaysAndRightsStillChange(Bad bad) {
        ground.supply("data/own", GOOD);
        ground.apply(APP, SUPPLIED);

        ground.supply("data/own", bad.files());
        ground.apply(APP, SUPPLIED + "rights: []");

        assertThat(ground.ready(APP).reason()).isEqualTo("PasswordInvalid");
        assertThat(ground.ready(APP).message())
                .contains("Secret own", bad.says())
                .doesNotContain(GOOD.substring(1));
        assertThat(ground.stored("app").password()).isEqualTo(GOOD).isEqualTo(ground.password(APP));
        assertThat(ground.stored("app").rights()).isEmpty();
    }

    @Test
    void userWaitsForItsSecretAndForAPasswordOfItsOwn() {
        ground.ask("data/first", "");
        ground.apply(APP, SUPPLIED);
        assertThat(ground.ready(APP).message()).isEqualTo("the Secret own does not exist");

        ground.supply("data/own", ground.password("data/first"));
        ground.settle();
        assertThat(ground.ready(APP).message()).contains("in use");
        assertThat(ground.secrets).doesNotContainKey(APP + "-kvuser");

        ground.supply("data/own", GOOD);
        ground.settle();
        assertThat(ground.ready(APP).reason()).isEqualTo("Active");
    }

    record Bad(Map<String, byte[]> files, String says) {
        static Bad of(String text, String says) {
            return new Bad(Map.of("password", text.getBytes(StandardCharsets.UTF_8)), says);
        }
    }
}
