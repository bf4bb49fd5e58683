package dev.kvorum.benchmarks.copy;

import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.dataset.Filling;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The mode {@code ./kvorum bench --copy}. It fills a cluster, measures the limits and each copy, and then does the same
 * with the other build. Only one cluster runs at a time.
 */
public final class Copies {

    /**
     * What is measured on each build.
     *
     * @param perSecond requests of clients; 0 for none
     * @param rest for how long their latency is recorded before the copy
     */
    public record Plan(List<Copy> copies, Dataset dataset, int perSecond, Duration warmUp, Duration rest) {}

    private final Plan plan;
    private final GiveUp giveUp;
    private final @Nullable String backupKeys;
    private final List<String> summary = new ArrayList<>(List.of(Outcome.HEAD));

    private boolean isBackupClean = true;

    /** @param backupKeys null to measure no backup; otherwise see {@link BackupTrial#run} */
    public Copies(Plan plan, GiveUp giveUp, @Nullable String backupKeys) {
        this.backupKeys = backupKeys;
        this.plan = plan;
        this.giveUp = giveUp;
    }

    /** Returns whether nothing was lost, and this build has ended each copy without a request that failed twice. */
    public boolean run(Supplier<KvorumCluster> ownBuild, @Nullable Supplier<KvorumCluster> otherBuild) {
        List<Outcome> own = measureOwn(ownBuild);
        List<Outcome> others = otherBuild == null ? List.of() : measureOther(otherBuild, own);
        for (int number = 0; number < others.size(); number++) {
            summary.add(own.get(number).against(others.get(number)));
        }
        System.out.println();
        summary.forEach(System.out::println);
        return isBackupClean
                && own.stream().allMatch(Copies::isClean)
                && others.stream().allMatch(other -> other.lost() == 0);
    }

    private List<Outcome> measureOwn(Supplier<KvorumCluster> build) {
        try (KvorumCluster cluster = build.get()) {
            Filling.fillAndSave("kvorum", cluster, plan.dataset());
            report(limit("files", cluster.withSavedData(Limits::sendFiles)));
            report(limit("RocksDB", cluster.withSavedData(Limits::exportAndImport)));
            List<Outcome> outcomes = measure("kvorum", cluster, number -> giveUp.seconds());
            if (backupKeys != null) {
                System.out.println("kvorum: backup");
                Transfer move = outcomes.get(plan.copies().indexOf(Copy.MOVE)).transfer();
                isBackupClean = new BackupTrial(cluster, plan, move, summary::add).run(backupKeys);
            }
            return outcomes;
        }
    }

    private List<Outcome> measureOther(Supplier<KvorumCluster> build, List<Outcome> own) {
        try (KvorumCluster cluster = build.get()) {
            Filling.fillAndSave("other", cluster, plan.dataset());
            return measure(
                    "other",
                    cluster,
                    number -> giveUp.secondsBeside(own.get(number).transfer().seconds()));
        }
    }

    private List<Outcome> measure(String build, KvorumCluster cluster, IntToDoubleFunction mostSeconds) {
        List<Outcome> outcomes = new ArrayList<>();
        for (Copy copy : plan.copies()) {
            System.out.println(build + ": " + copy.word());
            outcomes.add(new Trial(cluster, plan, copy).run(mostSeconds.applyAsDouble(outcomes.size())));
            report(outcomes.getLast().line(build));
        }
        return outcomes;
    }

    private void report(String row) {
        System.out.println(Outcome.HEAD + "\n" + row);
        summary.add(row);
    }

    private static String limit(String way, Transfer transfer) {
        return String.format(
                Locale.ROOT,
                "limit   %-7s %8.1f %21.1f %9.1f",
                way,
                transfer.seconds(),
                transfer.megabytesPerSecond(),
                transfer.cpuSecondsPerGigabyte());
    }

    private static boolean isClean(Outcome outcome) {
        return outcome.progress().isOver()
                && outcome.lost() == 0
                && outcome.clients().counts().failed() == 0;
    }
}
