package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.copy.Copies;
import dev.kvorum.benchmarks.copy.Copy;
import dev.kvorum.benchmarks.copy.GiveUp;
import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.load.Workload;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the mode {@code --copy}. */
final class CopyOptions {

    @Option(
            names = "--copy",
            split = ",",
            description = "rebuild (one of three volumes is lost), move (three nodes become six): times the copy of"
                    + " --keys values under --rate requests a second, and reads all of them back")
    private List<String> copies = List.of();

    @Option(
            names = "--give-up",
            paramLabel = "TIME",
            description = "ends a --copy after so many seconds; 6x ends that of --against after six times as long as"
                    + " this build took")
    private @Nullable String giveUp;

    @Option(
            names = "--backup",
            arity = "0..1",
            paramLabel = "KEYS",
            description = "after --copy move, measures a full backup, an incremental one and a restore: in a temporary"
                    + " directory, or in the store that this keys directory names")
    private @Nullable String backupKeys;

    boolean isChosen() {
        return !copies.isEmpty();
    }

    void check(Subject subject) {
        Subject.require(giveUp == null || isChosen(), "--give-up needs --copy");
        Subject.require(!giveUp().isRelative() || subject.hasOtherBuild(), "--give-up with a multiple needs --against");
        Subject.require(backupKeys == null || copies.contains("move"), "--backup needs --copy move");
        if (isChosen()) {
            copies.forEach(Copy::parse);
            subject.checkCopy();
        }
    }

    Copies of(Workload workload, int warmUpSeconds) {
        Copies.Plan plan = new Copies.Plan(
                copies.stream().map(Copy::parse).toList(),
                new Dataset(workload.keys(), workload.valueBytes()),
                workload.perSecond(),
                Duration.ofSeconds(warmUpSeconds),
                Duration.ofSeconds(workload.seconds()));
        return new Copies(plan, giveUp(), backupKeys);
    }

    private GiveUp giveUp() {
        return giveUp == null ? GiveUp.NEVER : GiveUp.parse(giveUp);
    }
}
