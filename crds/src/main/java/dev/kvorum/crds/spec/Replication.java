package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.Objects;

/**
 * How many copies each shard has (N), and how many of them a read (R) and a write (W) wait for.
 *
 * @param factor N, the copies of each shard
 * @param read R: {@code one}, {@code quorum}, {@code all} or a number up to N
 * @param write W: like {@code read}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "type(self.read) != int || int(self.read) <= self.factor || int(self.read) > 7",
        fieldPath = ".read",
        messageExpression =
                "'spec.replication.read is ' + digit(int(self.read)) + ', more than spec.replication.factor '"
                        + " + digit(self.factor) + '; use one, quorum, all or a number up to the factor'")
@ValidationRule(
        value = "type(self.write) != int || int(self.write) <= self.factor || int(self.write) > 7",
        fieldPath = ".write",
        messageExpression =
                "'spec.replication.write is ' + digit(int(self.write)) + ', more than spec.replication.factor '"
                        + " + digit(self.factor) + '; use one, quorum, all or a number up to the factor'")
public record Replication(
        @JsonPropertyDescription("N, the number of replicas of each shard. Immutable once the cluster holds data.")
        @Default("3")
        @Min(1)
        @Max(7)
        Integer factor,

        @JsonPropertyDescription(
                "R, the replicas that a read waits for: one, quorum, all, or an unquoted number up to factor.")
        @Default("quorum")
        @ValidationRule(value = Level.RULE, messageExpression = "'spec.replication.read" + Level.REMEDY)
        IntOrString read,

        @JsonPropertyDescription("W, the replicas that a write waits for, written like read."
                + " Lowering it cannot be undone for existing buckets that use it.")
        @Default("quorum")
        @ValidationRule(value = Level.RULE, messageExpression = "'spec.replication.write" + Level.REMEDY)
        IntOrString write,

        @JsonPropertyDescription("Whether W replicas have synced a write to disk,"
                + " or only passed it to the OS, when it is acknowledged.")
        @Default("fsync")
        Durability durability) {

    static final IntOrString QUORUM = new IntOrString("quorum");
    static final Replication DEFAULT = new Replication(3, QUORUM, QUORUM, Durability.FSYNC);

    public Replication {
        factor = Objects.requireNonNullElse(factor, 3);
        read = Objects.requireNonNullElse(read, QUORUM);
        write = Objects.requireNonNullElse(write, QUORUM);
        durability = Objects.requireNonNullElse(durability, Durability.FSYNC);
    }

    /** Whether a replica syncs a write to disk before it acknowledges it, or only hands it to the operating system. */
    public enum Durability {
        @JsonProperty("fsync")
        FSYNC,
        @JsonProperty("os")
        OS
    }
}
