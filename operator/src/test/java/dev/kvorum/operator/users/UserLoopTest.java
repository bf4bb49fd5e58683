package dev.kvorum.operator.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.crds.user.KVUserSpec;
import dev.kvorum.operator.act.NotLeadingException;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.users.plan.ClusterSeen;
import dev.kvorum.operator.users.plan.UserReason;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserLoopTest {

    private static final String APP = "data/app";

    private final UserGround ground = new UserGround();
    private final String password;

    UserLoopTest() {
        ground.apply(APP, "");
        ground.writes.clear();
        password = ground.password(APP);
    }

    @Test
    void nothingIsWrittenAtRestNorWhileNodesAreSilent() {
        ground.reads = 0;
        ground.settle();
        assertThat(ground.reads).isOne();

        ground.silent.add("demo-c");
        ground.settle();
        ground.silent.addAll(FakeAccounts.PODS);
        ground.settle();
        assertThat(ground.writes).isEmpty();
    }

    @Test
    void newOperatorSendsTheUserOnceWhichChangesNothing() {
        var before = Map.copyOf(ground.accounts.stored);

        ground.restartOperator();
        ground.settle();

        assertThat(ground.writes).containsExactly("put");
        assertThat(ground.accounts.stored).isEqualTo(before);
    }

    @Test
    void userDeletedWhileNoOperatorRanGoesAndThoseMadeByHandStay() {
        var byHand = new UserDocument("", "shop", List.of(), KVUserSpec.Admin.VIEW, null, null, "by hand", 0);
        ground.accounts.put("ada", byHand, Instant.EPOCH);
        ground.users.clear();

        ground.restartOperator();
        ground.settle();
        ground.apply("data/ada", "");

        assertThat(ground.accounts.stored).containsOnlyKeys("ada");
        assertThat(ground.stored("ada")).isEqualTo(byHand);
        assertThat(ground.ready("data/ada").reason()).isEqualTo("NameTaken");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "password: {secretName: missing}"})
    void passwordOfADeletedUserDoesNotPassToItsNamesake(String fields) {
        ground.users.clear();
        ground.secrets.clear();

        ground.apply(APP, fields);

        assertThat(ground.nodesAdmitting(password)).isZero();
    }

    @Test
    void clusterThatIsFoundedAgainGetsTheSamePassword() {
        ground.accounts.stored.clear();
        ground.accounts.spread();

        ground.settle();

        assertThat(ground.nodesAdmitting(password)).isEqualTo(3);
        assertThat(ground.password(APP)).isEqualTo(password);
    }

    @Test
    void pausedClusterGetsNoChangeUntilThePauseEnds() {
        ground.isPaused = true;
        ground.tls = Optional.of(new ClusterSeen.Tls("both CAs"));
        ground.settle();
        ground.users.clear();
        ground.apply("data/next", "");
        assertThat(ground.writes).containsExactly("status");
        assertThat(ground.ready("data/next").reason()).isEqualTo("ClusterPaused");

        ground.isPaused = false;
        ground.settle();
        assertThat(ground.accounts.stored).containsOnlyKeys("next");
    }

    @Test
    void oldNodesAreSentNoUser() {
        ground.isOld = true;
        ground.settle();

        assertThat(ground.writes).containsExactly("status");
        assertThat(ground.ready(APP).reason()).isEqualTo("NodesTooOld");
    }

    @Test
    void operatorThatLostItsLeaseDeletesNoUser() {
        ground.users.clear();
        ground.fence = _ -> {
            throw new NotLeadingException();
        };

        assertThatThrownBy(ground::pass).isInstanceOf(NotLeadingException.class);
        assertThat(ground.writes).isEmpty();
    }

    @Test
    void supersededOperatorStopsAtItsFirstRefusal() {
        ground.network = (_, _) -> {
            throw new NodeAdminException("the session is over", 409, "session_superseded");
        };

        ground.rotate(APP, "1");
        ground.settle();

        assertThat(ground.writes).containsExactly("put");
        assertThat(ground.sessions.of("id")).isInstanceOf(Session.Superseded.class);
    }

    @Test
    void referencePageExplainsEveryReason() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/bindings.md"));

        assertThat(UserReason.values()).allSatisfy(reason -> assertThat(page).contains("| `" + reason.word() + "` |"));
    }

    @Test
    void missingClusterIsReportedWithTheNamespaceThatWasSearched() {
        ground.ask("shop/web", "");
        ground.user("shop/web")
                .setSpec(Serialization.unmarshal("cluster: {name: demo}\ndefaultBucket: shop", KVUserSpec.class));
        ground.passWithoutCluster();
        assertThat(ground.ready("shop/web").message()).contains("demo in the namespace shop", "spec.cluster.namespace");
    }
}
