package dev.kvorum.core.backup.log;

import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * A manifest of the change log. The authority commits it before it is written, so all leaders write the same.
 *
 * @param files what the nodes have recorded since the manifest before
 * @param buckets by number; empty if they are those of the manifest before. The first one of each base has them,
 *     and from feature level 23 on each with a flush
 */
public record Point(
        PointName name,
        List<LogFile> files,
        List<Deletions> deletions,
        List<BucketSettings> buckets,
        int featureLevel) {

    public Point {
        files = List.copyOf(files);
        deletions = List.copyOf(deletions);
        buckets = List.copyOf(buckets);
    }

    public long storedBytes() {
        return files.stream().mapToLong(file -> file.stored().sizeBytes()).sum();
    }

    static Point read(WireReader in) {
        return new Point(
                PointName.read(in),
                in.getList(Long.BYTES, LogFile::read),
                in.getList(Integer.BYTES, Deletions::read),
                in.getList(5, BucketSettings::read),
                in.getShort());
    }

    void write(WireWriter out) {
        name.write(out);
        out.putList(files, file -> file.write(out)).putList(deletions, each -> each.write(out));
        out.putList(buckets, bucket -> bucket.write(out)).putShort(featureLevel);
    }
}
