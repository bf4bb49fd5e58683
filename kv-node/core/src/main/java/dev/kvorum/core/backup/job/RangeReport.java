package dev.kvorum.core.backup.job;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * A node has done one range of a job.
 *
 * @param number the range's place in {@link Jobs#ranges}; for a backup, that is its shard
 * @param flaws of a backup, 1 if too few replicas have answered; of a restore, the keys that could not be written
 * @param attempt of a backup, the id in the names of the range's files; of a restore, one more than the keys that
 *     existed and were kept, or 0 below the feature level that counts them
 */
public record RangeReport(int number, long keys, long bytes, long flaws, long attempt) {
    static RangeReport read(WireReader in) {
        return new RangeReport(in.getShort(), in.getVar(), in.getVar(), in.getVar(), in.getLong());
    }

    void write(WireWriter out) {
        out.putShort(number).putVar(keys).putVar(bytes).putVar(flaws).putLong(attempt);
    }
}
