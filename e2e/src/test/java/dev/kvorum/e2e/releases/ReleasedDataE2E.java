package dev.kvorum.e2e.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Release;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each release of {@code releases.txt} is built from the history, and three of its nodes store a {@link Sample}. They
 * are restarted between its two parts, so that it lies both in table files and in the write-ahead log, and then killed.
 * Today's programs must find every key, and no other, in their volumes, backups, change logs and exports.
 */
@Needs(Ability.LAUNCHER)
class ReleasedDataE2E {

    /** The feature level of each release, by the beginning of its commit. */
    private static final Map<String, Integer> LEVELS = Map.of(
            "d0d75e27",
            0,
            "ef8a1403",
            5,
            "6ca56785",
            Sample.BACKUPS,
            "b7b1ba68",
            Sample.REDIS,
            "b2011241",
            Sample.CHANGE_LOG);

    private static final List<String> FORMATS = List.of("jsonl", "csv");
    private static final Path HOME =
            Path.of(System.getProperty("kvorum.home")).toAbsolutePath().normalize();

    private final Release head = Release.at(HOME);

    @TempDir
    private Path directory;

    static Stream<String> commits() {
        return Release.listed(HOME).stream()
                .map(line -> line.substring(line.indexOf(' ') + 1).substring(0, 8));
    }

    @ParameterizedTest
    @MethodSource("commits")
    void itsVolumesBackupsAndExportsOpenWhole(String commit) throws IOException {
        Release release = Release.of(HOME, commit);
        int level = Objects.requireNonNull(LEVELS.get(commit), "add the release to LEVELS, and its values to Sample");
        var sample = new Sample(level);
        try (PlainCluster cluster = cluster("first", 3)) {
            cluster.start(release);
            cluster.bootstrap(sample.bucketEntries(""), level);
            sample.writeFirstPart(cluster);
            Sample exported = sample.copy();
            if (level >= Sample.BACKUPS) {
                export(release, cluster, sample);
                cluster.backUp("full");
            }
            cluster.restartInTurn(release);
            sample.writeSecondPart(cluster);
            String backup = level >= Sample.BACKUPS ? cluster.backUp("incremental") : "";
            if (level >= Sample.CHANGE_LOG) {
                backup = logThirdPart(cluster, sample);
                command(release, cluster, List.of("--redis"), "user", "create", "cart");
            }
            cluster.kill();

            if (level >= Sample.BACKUPS) {
                restoreAndImport(commit, backup, sample, exported);
            }
            cluster.start(head);
            cluster.awaitReady();
            sample.assertHeldBy(cluster, "");
            assertThat(cluster.featureLevel()).isEqualTo(level);
            beginChangeLog(cluster);
            if (level >= Sample.CHANGE_LOG) {
                assertUsersRedisIsPrivate(cluster);
            }
            cluster.restartInTurn(head);
            System.out.println(commit + ": the volumes have " + sample.assertHeldBy(cluster, "") + " keys");
        }
    }

    /** Returns how the name of the log's newest point begins. */
    private static String logThirdPart(PlainCluster cluster, Sample sample) throws IOException {
        beginChangeLog(cluster);
        String base = cluster.backUp("base");
        sample.writeThirdPart(cluster);
        cluster.awaitPoint();
        return base + "_";
    }

    /** Deleting the user raises the feature level. */
    private void assertUsersRedisIsPrivate(PlainCluster cluster) {
        assertThat(cluster.anonymousStatus("cart")).isEqualTo(401);
        command(head, cluster, List.of(), "user", "delete", "cart");
        assertThat(cluster.featureLevel()).isGreaterThan(Sample.CHANGE_LOG);
        assertThat(cluster.anonymousStatus("cart")).isEqualTo(401);
    }

    private void export(Release release, PlainCluster cluster, Sample sample) {
        for (String bucket : sample.bucketNames()) {
            for (String format : FORMATS) {
                List<String> options = sample.transferOptions(bucket);
                command(release, cluster, options, "export", "--bucket", bucket, "--to", file(bucket, format));
            }
        }
    }

    private void restoreAndImport(String commit, String backup, Sample sample, Sample exported) throws IOException {
        try (PlainCluster cluster = cluster("restored", 1)) {
            cluster.start(head);
            assertThat(cluster.bootstrapFromBackup(sample.bucketEntries("", "-jsonl", "-csv"), Sample.CHANGE_LOG))
                    .matches(backup.endsWith("_") ? backup + ".+" : backup);
            System.out.println(commit + ": the backup has " + sample.assertHeldBy(cluster, "") + " keys");
            for (String format : FORMATS) {
                for (String bucket : sample.bucketNames()) {
                    List<String> options = sample.transferOptions(bucket);
                    String into = bucket + "-" + format;
                    command(head, cluster, options, "import", "--bucket", into, "--from", file(bucket, format));
                }
                int keys = exported.assertHeldBy(cluster, "-" + format);
                System.out.println(commit + ": the exports as " + format + " have " + keys + " keys");
            }
        }
    }

    /** The authority's leader must be a new node, because an old one does not know the setting. */
    @Test
    void continuousBackupWaitsForTheLastOldNodeAndAllowsADowngrade() throws IOException {
        Release old = Release.of(HOME, "0.3.0");
        var sample = new Sample(Sample.REDIS);
        try (PlainCluster cluster = cluster("mixed", 3)) {
            cluster.switchOnContinuousBackup();
            cluster.start(old);
            cluster.bootstrap(sample.bucketEntries(""), Sample.REDIS);
            sample.writeFirstPart(cluster);
            cluster.restart(0, head);
            cluster.restart(1, head);
            while (cluster.leader().equals("node-2")) {
                cluster.restart(2, old);
            }
            cluster.awaitChangeLog("/problem/code", "nodes_too_old");
            sample.writeSecondPart(cluster);
            cluster.backUp("mixed");
            assertThat(cluster.featureLevel()).isEqualTo(Sample.REDIS);

            cluster.restartInTurn(old);
            sample.assertHeldBy(cluster, "");
            cluster.restartInTurn(head);
            cluster.awaitChangeLog("/state", "archiving");
            sample.assertHeldBy(cluster, "");
        }
    }

    /** This raises the feature level, and with it the format of the volumes. */
    private static void beginChangeLog(PlainCluster cluster) throws IOException {
        cluster.switchOnContinuousBackup();
        cluster.awaitChangeLog("/state", "archiving");
        assertThat(cluster.featureLevel()).isGreaterThanOrEqualTo(Sample.CHANGE_LOG);
    }

    private PlainCluster cluster(String name, int size) throws IOException {
        return new PlainCluster(directory.resolve(name), size, directory.resolve("store"));
    }

    private String file(String bucket, String format) {
        return directory.resolve(bucket + "." + format).toString();
    }

    private static void command(Release release, PlainCluster cluster, List<String> options, String... arguments) {
        Shell.of(release.home().resolve("kvorum").toString())
                .arguments(arguments)
                .arguments(options.toArray(String[]::new))
                .arguments("--server", cluster.url())
                .runWithin(PlainCluster.PATIENCE)
                .mustSucceed();
    }
}
