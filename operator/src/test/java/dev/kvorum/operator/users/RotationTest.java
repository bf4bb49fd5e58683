package dev.kvorum.operator.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.act.NotLeadingException;
import dev.kvorum.operator.node.NodeAdminException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RotationTest {

    private static final String APP = "data/app";

    private static UserGround started(String password) {
        var ground = new UserGround();
        ground.supply("data/own", "the-first-supplied-password");
        ground.apply(APP, "password: " + password);
        ground.writes.clear();
        return ground;
    }

    private static void rotate(UserGround ground, String text) {
        ground.rotate(APP, text);
        ground.supply("data/own", "the-supplied-password-" + text);
    }

    @Test
    void overlapBeginsWhenTheLastNodeKnowsTheNewPassword() {
        UserGround ground = started("{overlap: 1h30m}");
        String former = ground.password(APP);
        ground.accounts.lagging.add("demo-b");
        ground.silent.add("demo-c");

        rotate(ground, "1");
        ground.settle();
        ground.skip(Duration.ofDays(1));
        assertThat(ground.password(APP)).isEqualTo(former);
        assertThat(ground.ready(APP).message()).endsWith("demo-b, demo-c");

        ground.accounts.lagging.clear();
        ground.silent.clear();
        ground.settle();
        ground.skip(Duration.ofMinutes(89));
        assertThat(ground.nodesAdmitting(former)).isEqualTo(3);
        ground.skip(Duration.ofMinutes(1));
        assertThat(ground.nodesAdmitting(former)).isZero();
    }

    @Test
    void eachNewTextRotatesOnce() {
        UserGround ground = started("{}");
        var shown = new TreeSet<>(List.of(ground.password(APP)));

        for (String text : List.of("1", "2", "2")) {
            rotate(ground, text);
            ground.settle();
            shown.add(ground.password(APP));
        }
        ground.user(APP).getMetadata().setAnnotations(Map.of());
        ground.restartOperator();
        ground.settle();

        assertThat(shown).hasSize(3).contains(ground.password(APP));
    }

    @Test
    void deletedBindingComesBackWithANewPasswordAndAShorterOverlapEndsTheFormer() {
        UserGround ground = started("{}");
        String former = ground.password(APP);

        ground.secrets.clear();
        ground.settle();
        assertThat(ground.nodesAdmitting(former)).isEqualTo(3);

        ground.apply(APP, "password: {overlap: 0s}");
        assertThat(ground.nodesAdmitting(former)).isZero();
        assertThat(ground.nodesAdmitting(ground.password(APP))).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{overlap: 0s}", "{overlap: 1h}", "{overlap: 0s, secretName: own}"})
    void shownPasswordCountsOnAllNodesWhicheverWriteFails(String password) {
        UserGround calm = started(password);
        rotate(calm, "1");
        calm.settle();
        assertThat(calm.writes).containsSubsequence("put", "patch", "put");

        for (int write = 1; write <= calm.writes.size(); write++) {
            for (Failure failure : Failure.values()) {
                survive(started(password), write, failure, "1");
                survive(started(password), write, failure, "2");
            }
        }
    }

    /** A crashed operator stays away for a week, in which the rotation is asked for again with {@code next}. */
    private static void survive(UserGround ground, int write, Failure failure, String next) {
        String first = ground.password(APP);
        ground.network = (verb, request) -> {
            if (ground.writes.size() == write) {
                failure.strike(verb, request);
            }
            request.run();
            assertThat(ground.nodesAdmitting(ground.password(APP)))
                    .as("%s at %d", failure, write)
                    .isEqualTo(3);
        };
        rotate(ground, "1");
        try {
            ground.settle();
        } catch (NotLeadingException crash) {
            ground.restartOperator();
        }
        ground.skip(Duration.ofDays(7));
        assertThat(ground.nodesAdmitting(ground.password(APP))).isEqualTo(3);
        rotate(ground, next);
        ground.settle();
        assertRotated(ground, first);
    }

    private static void assertRotated(UserGround ground, String first) {
        ground.skip(Duration.ofHours(1));
        assertThat(ground.nodesAdmitting(first)).isZero();
        assertThat(ground.nodesAdmitting(ground.password(APP))).isEqualTo(3);
        assertThat(ground.ready(APP).reason()).isEqualTo("Active");
    }

    private enum Failure {
        CRASH_BEFORE,
        CRASH_AFTER,
        REQUEST_LOST,
        ANSWER_LOST;

        void strike(String verb, Runnable request) {
            if (this == CRASH_AFTER || this == ANSWER_LOST) {
                request.run();
            }
            if (this == CRASH_BEFORE || this == CRASH_AFTER) {
                throw new NotLeadingException();
            }
            throw verb.equals("put")
                    ? new NodeAdminException("no answer", 0)
                    : new KubernetesClientException("no answer");
        }
    }
}
