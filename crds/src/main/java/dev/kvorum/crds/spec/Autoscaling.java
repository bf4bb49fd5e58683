package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Whether and how the number of nodes follows the load. If there are as many zones as replicas of a shard, the
 * autoscaler keeps the number of nodes a multiple of the number of zones.
 *
 * @param minReplicas the fewest nodes, rounded up to such a multiple
 * @param maxReplicas the most nodes, rounded down to such a multiple
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.mode != 'Auto' || (has(self.minReplicas) && has(self.maxReplicas))",
        message = "spec.autoscaling.mode is Auto without minReplicas and maxReplicas; set both")
@ValidationRule(
        value = "self.mode != 'Auto' || has(self.targets.opsPerNode) || has(self.targets.cpuUtilization)"
                + " || has(self.targets.storageUtilization) || has(self.targets.p99Milliseconds)",
        fieldPath = ".targets",
        message = "spec.autoscaling.mode is Auto without a target; set one of spec.autoscaling.targets, such as"
                + " cpuUtilization: 65")
public record Autoscaling(
        @JsonPropertyDescription("Recommend only reports a size in the status. Auto applies it,"
                + " and needs minReplicas, maxReplicas and a target."
                + " When you leave Auto, also set spec.replicas to the current size.")
        @Default("Off")
        Mode mode,

        @JsonPropertyDescription("Minimum number of nodes; at least replication.factor.") @Min(1) @Max(512) @Nullable
        Integer minReplicas,

        @JsonPropertyDescription("Maximum number of nodes.") @Min(1) @Max(512) @Nullable
        Integer maxReplicas,

        @JsonPropertyDescription("The load that one node should carry.") @Default("{}")
        Targets targets,

        @JsonPropertyDescription("How fast nodes are added.") @Default("{}")
        ScaleUp scaleUp,

        @JsonPropertyDescription("How fast nodes are removed.") @Default("{}")
        ScaleDown scaleDown,

        @JsonPropertyDescription(
                "Rounds spec.replicas up so that all zones have the same number of nodes, for use with an HPA.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        Boolean wholeRounds) {

    static final Autoscaling DEFAULT =
            new Autoscaling(Mode.OFF, null, null, Targets.NONE, ScaleUp.DEFAULT, ScaleDown.DEFAULT, false);

    public Autoscaling {
        mode = Objects.requireNonNullElse(mode, Mode.OFF);
        targets = Objects.requireNonNullElse(targets, Targets.NONE);
        scaleUp = Objects.requireNonNullElse(scaleUp, ScaleUp.DEFAULT);
        scaleDown = Objects.requireNonNullElse(scaleDown, ScaleDown.DEFAULT);
        wholeRounds = Objects.requireNonNullElse(wholeRounds, false);
    }

    /** Who decides the number of nodes. */
    public enum Mode {
        /** {@code spec.replicas} sets the number of nodes. */
        @JsonProperty("Off")
        OFF,
        /** {@code spec.replicas} sets the number of nodes; the autoscaler only recommends one in the status. */
        @JsonProperty("Recommend")
        RECOMMEND,
        /** The autoscaler sets the number of nodes. */
        @JsonProperty("Auto")
        AUTO
    }

    /** The load per node at which the autoscaler aims. Absent targets are ignored. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Targets(
            @JsonPropertyDescription("Client operations per second per node.") @Min(1) @Max(10_000_000) @Nullable
            Integer opsPerNode,

            @JsonPropertyDescription("CPU usage, as a percentage of requests.cpu.") @Min(1) @Max(100) @Nullable
            Integer cpuUtilization,

            @JsonPropertyDescription("Disk usage, as a percentage of the volume without its reserve and logs.")
            @Min(1)
            @Max(90)
            @Nullable
            Integer storageUtilization,

            @JsonPropertyDescription("99th percentile of request latency, in milliseconds.")
            @Min(1)
            @Max(60_000)
            @Nullable
            Integer p99Milliseconds) {

        static final Targets NONE = new Targets(null, null, null, null);
    }

    /** How fast nodes are added. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ScaleUp(
            @JsonPropertyDescription("How long load must stay high before nodes are added, in seconds.")
            @Default("60")
            @Min(0)
            @Max(86_400)
            Integer stabilizationSeconds) {

        static final ScaleUp DEFAULT = new ScaleUp(60);

        public ScaleUp {
            stabilizationSeconds = Objects.requireNonNullElse(stabilizationSeconds, 60);
        }
    }

    /** How fast nodes are removed. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ScaleDown(
            @JsonPropertyDescription("How long load must stay low before nodes are removed, in seconds.")
            @Default("3600")
            @Min(0)
            @Max(604_800)
            Integer stabilizationSeconds,

            @JsonPropertyDescription("The largest percentage of nodes removed per stabilization window.")
            @Default("34")
            @Min(1)
            @Max(100)
            Integer maxPercent) {

        static final ScaleDown DEFAULT = new ScaleDown(3600, 34);

        public ScaleDown {
            stabilizationSeconds = Objects.requireNonNullElse(stabilizationSeconds, 3600);
            maxPercent = Objects.requireNonNullElse(maxPercent, 34);
        }
    }
}
