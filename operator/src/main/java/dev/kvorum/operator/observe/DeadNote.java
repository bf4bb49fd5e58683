package dev.kvorum.operator.observe;

import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.operator.desired.ClusterRef;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The time in which the operator has seen a node dead, as noted on its claim. The operator extends the note every
 * minute. A note that was left alone for longer says nothing: the operator was away or paused, the cluster slept, or a
 * clock is off, and the node may have run meanwhile.
 */
public record DeadNote(Instant from, Instant until) {

    private static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final Duration LIFE = Duration.ofMinutes(3);

    /** The note that the claim of a dead node should have now. */
    public static DeadNote of(PersistentVolumeClaim claim, Instant now) {
        Instant second = now.truncatedTo(ChronoUnit.SECONDS);
        return read(claim.getMetadata().getAnnotations().getOrDefault(ClusterRef.DEAD, ""))
                .filter(note -> !note.from.isAfter(note.until)
                        && note.until.isAfter(now.minus(LIFE))
                        && note.until.isBefore(now.plus(RENEWAL)))
                .map(note -> note.until.isAfter(now.minus(RENEWAL)) ? note : new DeadNote(note.from, second))
                .orElseGet(() -> new DeadNote(second, second));
    }

    private static Optional<DeadNote> read(String text) {
        String[] times = text.split("/", -1);
        try {
            return times.length == 2
                    ? Optional.of(new DeadNote(Instant.parse(times[0]), Instant.parse(times[1])))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** The value of {@code replaceAfter} in a valid spec; empty for never. */
    public static Optional<Duration> patience(KVClusterSpec spec) {
        String text = String.valueOf(spec.replaceAfter().getValue());
        return text.equals("0")
                ? Optional.empty()
                : Optional.of(Duration.parse((text.endsWith("d") ? "P" : "PT") + text));
    }

    public boolean hasLasted(Duration time, Instant now) {
        return !from.plus(time).isAfter(now);
    }

    public String text() {
        return from + "/" + until;
    }
}
