package dev.kvorum.operator.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.keys.Pem;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.users.plan.ClusterSeen;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Tests what passes over a cluster hand to those over its users. */
class ClusterSeenTest {

    private final Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void staysEqualAtRestAndFollowsTheCa() {
        ClusterSeen before = seen();
        assertThat(before.buckets()).containsExactly("default");
        assertThat(seen()).isEqualTo(before);

        ground.annotate("replace-ca", "1");

        assertThat(seen().tls())
                .isNotEqualTo(before.tls())
                .contains(new ClusterSeen.Tls(Pem.text(ground.keys().trusted())));
    }

    @Test
    void nodeThatHasEndedIsNotWaitedFor() {
        assertThat(seen().live()).hasSize(3);

        ground.end("demo-zone-c-0");

        assertThat(seen().live()).containsOnlyKeys("demo-zone-a-0", "demo-zone-b-0");
    }

    private ClusterSeen seen() {
        var told = new ArrayList<Observed>();
        ground.onObserved(told::add);
        ground.runUntilIdle();
        return ClusterSeen.of(told.getLast(), 9600);
    }
}
