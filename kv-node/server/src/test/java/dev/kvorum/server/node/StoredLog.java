package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.keys.backup.Times;
import dev.kvorum.testkit.Directories;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The change log of the one cluster in a directory store, and the ways to harm it. */
record StoredLog(Path store) {

    static String timeOf(PointName point) {
        return Times.format(Instant.ofEpochMilli(point.timeMs()));
    }

    /** In order, without the manifests that give no point. */
    List<PointName> points() throws IOException {
        return Directories.files(store).stream()
                .flatMap(file -> PointName.parse(file.getFileName().toString()).stream())
                .filter(name -> name.base() != null)
                .sorted(Comparator.comparingLong(PointName::sequence))
                .toList();
    }

    PointName before(PointName point) throws IOException {
        List<PointName> points = points();
        return points.get(points.indexOf(point) - 1);
    }

    PointName lastWithFiles() throws IOException {
        for (PointName point : points().reversed()) {
            if (!filesOf(point).isEmpty()) {
                return point;
            }
        }
        throw new AssertionError("no point has a file");
    }

    private List<Path> filesOf(PointName point) throws IOException {
        String name = String.format(Locale.ROOT, ".*/files/%012d_\\w+\\.sst", point.sequence());
        return Directories.files(store).stream()
                .filter(file -> file.toString().matches(name))
                .toList();
    }

    /** Harms a file of the point for the time of the work, whose cause must name it and the last good point. */
    String assertNoticed(BackupSite.Harm harm, PointName point, Supplier<JsonObject> work) throws IOException {
        Path file = filesOf(point).getFirst();
        byte[] whole = Files.readAllBytes(file);
        byte[] flipped = whole.clone();
        flipped[whole.length / 2] ^= 1;
        if (harm == BackupSite.Harm.FILE_MISSING) {
            Files.delete(file);
        } else {
            Files.write(file, flipped);
        }
        try {
            JsonObject outcome = work.get();
            JsonObject cause = outcome.getJsonObject("cause");
            assertThat(cause).as("the cause of %s", outcome).isNotNull();
            assertThat(cause.getString("code")).isEqualToIgnoringCase(harm.name());
            assertThat(cause.getString("message"))
                    .contains(store.relativize(file).toString())
                    .endsWith("the last good point is "
                            + Instant.ofEpochMilli(before(point).timeMs()));
            return cause.getString("message");
        } finally {
            Files.write(file, whole);
        }
    }
}
