package dev.kvorum.storage;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.transfer.SlotImport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

/**
 * A child process for {@code KillIT} that imports one shard after the other, and prints the name of each step that it
 * has passed. At one of them it stands still until it is killed.
 */
final class ImportingProcess {

    static final String HALF_ADDED = "HALF_ADDED";
    static final String FINISHED = "FINISHED";
    static final String ANSWERED = "ANSWERED";

    private static final int SHARD_SLOTS = 64;

    private final String lastStep;

    private ImportingProcess(String lastStep) {
        this.lastStep = lastStep;
    }

    /** Takes the directory of the test's {@link Volume}, the number of the first shard, and the last step. */
    public static void main(String[] arguments) throws IOException {
        Volume volume = Volume.ofRunningKernel(Path.of(arguments[0]));
        ImportingProcess process = new ImportingProcess(arguments[2]);
        NodeStorage storage = Volume.storage(new Opening(volume.config(), step -> process.passed(step.name())).open());
        for (int number = Integer.parseInt(arguments[1]); ; number++) {
            process.copy(shard(number), storage);
        }
    }

    static Shard shard(int number) {
        return Shard.of(new SlotRange(number * SHARD_SLOTS, (number + 1) * SHARD_SLOTS), 20, 10_000);
    }

    private void copy(Shard shard, NodeStorage storage) {
        byte[] stream = shard.stream();
        int half = stream.length / 2;
        SlotImport in = storage.transfers().begin(shard.slots());
        in.add(ByteBuffer.wrap(stream, 0, half));
        passed(HALF_ADDED);
        in.add(ByteBuffer.wrap(stream, half, stream.length - half));
        in.finish();
        passed(FINISHED);
        in.ingest();
        passed(ANSWERED);
    }

    private void passed(String step) {
        System.out.println(step);
        if (step.equals(lastStep)) {
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
