package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kills a real process again and again while it writes or imports, and checks that nothing acknowledged is lost. */
class KillIT extends OnVolume {

    private static final int ROUNDS = 8;
    private static final int KILLED = 128 + 9;

    @Test
    void everyAcknowledgedWriteOfAKilledProcessIsThereAndTheVolumeVotesAtOnce() throws Exception {
        volume.open().close();
        long next = 1;
        for (int round = 0; round < ROUNDS; round++) {
            long acknowledged = writeUntilKilled(next, 200 + 700 * round);
            Recovery verdict = volume.recover();
            assertThat(verdict).as("round %d", round).isInstanceOf(Recovery.Clean.class);
            try (NodeStorage storage = Volume.storage(verdict)) {
                Volume.assertHolds(storage, next, acknowledged);
            }
            next = acknowledged + 1;
        }
        try (NodeStorage storage = volume.open()) {
            Volume.assertHolds(storage, 1, next - 1);
        }
    }

    @ParameterizedTest
    @CsvSource({"HALF_ADDED, 0", "FINISHED, 0", "SLOTS_ARRIVING, 0", "FILES_INGESTED, 1", "ANSWERED, 1"})
    void killAtEachStepOfAnImportLeavesAllOfTheShardOrNothing(String step, int whole) throws Exception {
        volume.open().close();
        importUntilKilled(0, step, 1);
        Volume rebooted = volume.copy("rebooted");
        rebooted.restartKernel();

        assertShards(volume, Recovery.Clean.class, whole);
        assertThat(new StoreFiles(volume.dataDir()).imports()).doesNotExist();
        assertShards(volume, Recovery.Clean.class, whole);
        assertShards(rebooted, Recovery.AfterKernelRestart.class, whole);
    }

    /** The process does not stand still, so the kill hits it somewhere after the record, often inside RocksDB. */
    @Test
    void killDuringIngestionsLeavesNoShardByHalf() throws Exception {
        volume.open().close();
        int whole = 0;
        for (int round = 1; round <= 3; round++) {
            whole += importUntilKilled(whole, "none", 2 * round);
            try (NodeStorage storage = volume.open()) {
                whole += storage.transfers()
                                .isEmpty(ImportingProcess.shard(whole).slots())
                        ? 0
                        : 1;
            }
            assertShards(volume, Recovery.Clean.class, whole);
        }
    }

    private static void assertShards(Volume opened, Class<? extends Recovery> expected, int whole) {
        try (NodeStorage storage = opened.open(expected)) {
            for (int number = 0; number < whole; number++) {
                ImportingProcess.shard(number).assertIsIn(storage);
            }
            ImportingProcess.shard(whole).emptied().assertIsIn(storage);
        }
    }

    /**
     * Starts an importing process, and kills it at its last step, or when it has begun so many ingestions after the
     * first. Returns how many imports it has answered.
     */
    private int importUntilKilled(int first, String lastStep, int ingestions) throws Exception {
        Process child = start(ImportingProcess.class, volume.directory().toString(), Integer.toString(first), lastStep);
        try (BufferedReader steps = child.inputReader()) {
            int answered = 0;
            for (String step = steps.readLine(); step != null; step = steps.readLine()) {
                answered += step.equals(ImportingProcess.ANSWERED) ? 1 : 0;
                if (step.equals(lastStep) || (answered >= ingestions && step.equals("SLOTS_ARRIVING"))) {
                    child.toHandle().destroyForcibly();
                }
            }
            assertThat(child.waitFor()).as("exit code").isEqualTo(KILLED);
            return answered;
        } finally {
            child.destroyForcibly();
        }
    }

    /**
     * Starts a writing process, and kills it after this many acknowledgements. Returns the number of the last object
     * that it acknowledged.
     */
    private long writeUntilKilled(long from, int acknowledgements) throws IOException {
        Process writer = start(AckingWriter.class, volume.directory().toString(), Long.toString(from));
        try (BufferedReader acks = writer.inputReader()) {
            long last = from - 1;
            for (String line = acks.readLine(); line != null; line = acks.readLine()) {
                // A line cut off by the kill has no final period.
                last = line.endsWith(".") ? Long.parseLong(line.substring(0, line.length() - 1)) : last;
                if (last >= from + acknowledgements) {
                    // Killing through the handle leaves the pipe open, so the remaining output can be read.
                    writer.toHandle().destroyForcibly();
                }
            }
            return last;
        } finally {
            writer.destroyForcibly();
        }
    }

    private static Process start(Class<?> main, String... arguments) throws IOException {
        return Shell.java(main).arguments(arguments).start();
    }
}
