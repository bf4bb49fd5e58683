package dev.kvorum.operator.plan.spec;

import dev.kvorum.crds.backup.Restore;
import dev.kvorum.keys.backup.Times;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the times of {@code spec.restore}. Nodes get them in UTC, the only spelling that all releases read. */
public record RestoreTimes(Restore restore) {

    /** For a valid spec. Empty also for {@code latest}. */
    public Optional<Instant> at() {
        return Optional.ofNullable(restore.at()).filter(at -> !isLatest(at)).map(Times::parse);
    }

    /** For a valid spec. */
    public Optional<Instant> before() {
        return Optional.ofNullable(restore.before()).map(Times::parse);
    }

    Stream<String> broken() {
        String at = restore.at();
        return Stream.concat(broken("at", at == null || isLatest(at) ? null : at), broken("before", restore.before()));
    }

    private static Stream<String> broken(String field, @Nullable String time) {
        try {
            if (time != null) {
                Times.parse(time);
            }
            return Stream.empty();
        } catch (Times.Invalid e) {
            return Stream.of("spec.restore." + field + " " + e.getMessage());
        }
    }

    private static boolean isLatest(String at) {
        return at.strip().equalsIgnoreCase(Restore.LATEST);
    }
}
