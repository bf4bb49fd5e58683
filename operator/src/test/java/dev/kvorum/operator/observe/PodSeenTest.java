package dev.kvorum.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.Topology.Place;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what the status quotes from the log of a container that keeps exiting. The logs are those of Java 25. */
class PodSeenTest {

    private static final String EXITS = "crashes right after starting with exit code 1";
    private static final String NO_JAVA = EXITS + ": Java does not start, check JAVA_TOOL_OPTIONS: ";

    @Test
    void unknownJavaOptionIsNamed() {
        assertThat(trouble("""
                Picked up JAVA_TOOL_OPTIONS: -Xtypo
                Unrecognized option: -Xtypo
                Error: Could not create the Java Virtual Machine.
                Error: A fatal exception has occurred. Program will exit.
                """)).isEqualTo(NO_JAVA + "Unrecognized option: -Xtypo");
        assertThat(trouble("""
                NOTE: Picked up JDK_JAVA_OPTIONS: -foo
                Unrecognized option: -foo
                Error: Could not create the Java Virtual Machine.
                Error: A fatal exception has occurred. Program will exit.
                """)).endsWith("check JDK_JAVA_OPTIONS: Unrecognized option: -foo");
    }

    /** Java writes the first line to stderr and the others to stdout, so the log may have them in either order. */
    @Test
    void javaOptionThatCannotWorkIsTracedToItsVariable() {
        String notice = "Picked up JAVA_TOOL_OPTIONS: -Xmx1k\n";
        String error = "Error occurred during initialization of VM\nToo small maximum heap\n";

        assertThat(trouble(notice + error)).isEqualTo(NO_JAVA + "Too small maximum heap");
        assertThat(trouble(error + notice)).isEqualTo(NO_JAVA + "Too small maximum heap");
    }

    @Test
    void optionsThatJavaAcceptedAreNotBlamed() {
        String notice = "Picked up JAVA_TOOL_OPTIONS: -Xlog:gc\n";

        assertThat(trouble(notice + "kv-node: colour is no setting\n"))
                .isEqualTo(EXITS + ": kv-node: colour is no setting");
        assertThat(trouble(notice + "2026-01-01T00:00:00Z INFO  a line\n")).isEqualTo(EXITS);
    }

    private static String trouble(String log) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("demo-zone-a-0")
                .withUid("uid")
                .endMetadata()
                .withNewStatus()
                .addNewContainerStatus()
                .withName(ClusterRef.CONTAINER)
                .withNewState()
                .withNewWaiting(null, "CrashLoopBackOff")
                .endState()
                .withNewLastState()
                .withNewTerminated()
                .withExitCode(1)
                .withMessage(log)
                .endTerminated()
                .endLastState()
                .endContainerStatus()
                .endStatus()
                .build();
        return PodSeen.of(pod, new Place("zone-a", 0), new NodeAnswer.NotAsked(), Optional::empty)
                .trouble();
    }
}
