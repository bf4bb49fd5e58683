package dev.kvorum.crds.spec;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The settings of Redis that a bucket has for itself, under their names in a {@code redis.conf}. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RedisConfig(
        @JsonProperty("notify-keyspace-events")
        @JsonPropertyDescription("Which keyspace notifications are published, such as Ex. Defaults to none.")
        @Size(max = RedisConfig.MAX_EVENTS)
        @Pattern(RedisConfig.EVENTS)
        @Nullable
        String events,

        @JsonProperty("hll-sparse-max-bytes")
        @JsonPropertyDescription("Above this size, a HyperLogLog becomes dense. Defaults to 3000.")
        @Min(0)
        @Max(RedisConfig.MAX_SPARSE_BYTES)
        @Nullable
        Integer sparseBytes,

        @JsonProperty("tracking-table-max-keys")
        @JsonPropertyDescription("How many keys each event loop tracks for client-side caches; 0 for no limit."
                + " Defaults to 1000000.")
        @Min(0)
        @Nullable
        Long trackedKeys,

        @JsonProperty("slowlog-log-slower-than")
        @JsonPropertyDescription("From how many microseconds on a command is slow; -1 for never. Defaults to 10000.")
        @Min(-1)
        @Nullable
        Long slowUs,

        @JsonProperty("slowlog-max-len")
        @JsonPropertyDescription("How many entries SLOWLOG shows. Defaults to 1024.")
        @Min(0)
        @Max(RedisConfig.MAX_SLOW_ENTRIES)
        @Nullable
        Integer slowEntries) {

    public static final RedisConfig NONE = new RedisConfig(null, null, null, null, null);

    static final String EVENTS = "^[Ag$lshzxeKEtdn]*$";
    static final int MAX_EVENTS = 32;
    static final int MAX_SPARSE_BYTES = 999_999_999;
    static final int MAX_SLOW_ENTRIES = 1_024;

    boolean isValid() {
        return (events == null || (events.length() <= MAX_EVENTS && events.matches(EVENTS)))
                && (sparseBytes == null || (sparseBytes >= 0 && sparseBytes <= MAX_SPARSE_BYTES))
                && (trackedKeys == null || trackedKeys >= 0)
                && (slowUs == null || slowUs >= -1)
                && (slowEntries == null || (slowEntries >= 0 && slowEntries <= MAX_SLOW_ENTRIES));
    }

    /** These values, without the settings in which the two others differ. */
    public RedisConfig whereEqual(@Nullable RedisConfig one, @Nullable RedisConfig other) {
        RedisConfig first = Objects.requireNonNullElse(one, NONE);
        RedisConfig second = Objects.requireNonNullElse(other, NONE);
        return new RedisConfig(
                Objects.equals(first.events, second.events) ? events : null,
                Objects.equals(first.sparseBytes, second.sparseBytes) ? sparseBytes : null,
                Objects.equals(first.trackedKeys, second.trackedKeys) ? trackedKeys : null,
                Objects.equals(first.slowUs, second.slowUs) ? slowUs : null,
                Objects.equals(first.slowEntries, second.slowEntries) ? slowEntries : null);
    }
}
