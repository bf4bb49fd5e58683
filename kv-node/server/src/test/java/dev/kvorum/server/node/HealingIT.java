package dev.kvorum.server.node;

import static dev.kvorum.server.node.HarmedCluster.HARMED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.LoggedLines;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Damages each kind of file in each way on one of three real nodes, and prints a table of how the damage was found and
 * repaired. The system property {@code kvorum.damage} chooses the cases: {@code all}, or a regular expression for their
 * names. By default, three cases run.
 */
@Isolated("reads the log lines of all nodes in this JVM")
class HealingIT {
    private static final String FEW = "sst, while running: flipped|log: cut|commit: older";
    private static final String ROW = "| %-34s | %-11s | %-18s | %-14s | %7s | %12s |%n";

    @TempDir
    Path directory;

    private record Case(FileKind kind, FileHarm harm, boolean whileRunning) {
        String file() {
            return kind.glob() + (whileRunning ? ", while running" : "");
        }

        String name() {
            return file() + ": " + harm.words();
        }

        /**
         * Whether this kind of damage applies to this kind of file. A directory has no bytes to alter. The marker file
         * {@code store/damage} does not exist on a healthy node, so it has no older copy.
         */
        boolean isPossible() {
            return kind == FileKind.DIRECTORY
                    ? harm == FileHarm.DELETED || harm == FileHarm.OLDER_COPY
                    : kind != FileKind.DAMAGE_NOTE || harm != FileHarm.OLDER_COPY;
        }

        /**
         * Whether the node must notice this damage. It need not if it does not depend on the file, or if its identity
         * file, which never changes, is replaced by an older copy.
         */
        boolean matters() {
            return kind.isNeeded() && (kind != FileKind.IDENTITY || harm != FileHarm.OLDER_COPY);
        }
    }

    @Test
    void harmToAFileIsFoundAndHealedWithoutAPerson() throws Exception {
        List<Case> cases = chosen(System.getProperty("kvorum.damage", FEW));
        assertThat(cases).as("rows that kvorum.damage matches").isNotEmpty();
        StringBuilder table =
                new StringBuilder(ROW.formatted("file", "harm", "found", "healed", "seconds", "keys missing"));
        try (HarmedCluster cluster = new HarmedCluster(directory)) {
            for (Case each : cases) {
                prepare(cluster, each);
                table.append(heal(cluster, each));
            }
        } finally {
            System.out.print(table);
        }
    }

    private static List<Case> chosen(String wanted) {
        Pattern names = Pattern.compile(wanted.equals("all") ? "" : wanted);
        return Stream.concat(
                        cases(FileKind.TABLE, true),
                        Stream.of(FileKind.values()).flatMap(kind -> cases(kind, false)))
                .filter(each -> each.isPossible() && names.matcher(each.name()).find())
                .toList();
    }

    private static Stream<Case> cases(FileKind kind, boolean whileRunning) {
        return Stream.of(FileHarm.values()).map(harm -> new Case(kind, harm, whileRunning));
    }

    private static void prepare(HarmedCluster cluster, Case harmed) throws Exception {
        if (harmed.kind() == FileKind.TABLE) {
            cluster.age();
        }
        if (harmed.harm() == FileHarm.OLDER_COPY) {
            cluster.age();
        }
        cluster.write();
        if (!harmed.whileRunning()) {
            cluster.nodes.stop(HARMED);
        }
    }

    private static String heal(HarmedCluster cluster, Case harmed) throws Exception {
        String volume = cluster.volumeId();
        try (LoggedLines log = new LoggedLines()) {
            cluster.harm(harmed.kind(), harmed.harm());
            long begunNs = System.nanoTime();
            if (!harmed.whileRunning()) {
                cluster.nodes.startAgain(HARMED);
            }
            BooleanSupplier rebuilt = () -> !cluster.volumeId().equals(volume);
            BooleanSupplier merged = () -> log.has("all shards have caught up");
            cluster.awaitWhole(() -> !harmed.matters() || rebuilt.getAsBoolean() || merged.getAsBoolean());
            String seconds = String.format(Locale.ROOT, "%.1f", (System.nanoTime() - begunNs) / 1e9);
            long missing = cluster.missing();
            assertThat(missing).as("keys missing").isZero();
            String healed = rebuilt.getAsBoolean() ? "rebuilt" : merged.getAsBoolean() ? "merged" : "nothing to do";
            return ROW.formatted(harmed.file(), harmed.harm().words(), found(log), healed, seconds, missing);
        } catch (AssertionError failed) {
            throw new AssertionError(harmed.name() + ": " + failed.getMessage(), failed);
        }
    }

    private static String found(LoggedLines log) {
        if (log.has("the file check found damage")) {
            return "by the file check";
        }
        if (log.has("restarts with an empty store")) {
            return log.has("new volume id, because store/rocksdb") ? "by a read" : "by the other nodes";
        }
        return log.count("store: ") > log.count("store: Clean") ? "at the start" : "harmless";
    }
}
