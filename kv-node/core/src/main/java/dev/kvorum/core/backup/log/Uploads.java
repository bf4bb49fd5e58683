package dev.kvorum.core.backup.log;

import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one or more nodes have uploaded for a point.
 *
 * @param hasLedCopies whether copies of a leader bucket are among it. Those may be later than the point (rule P7)
 */
public record Uploads(List<LogFile> files, List<Deletions> deletions, boolean hasLedCopies) {

    public static final Uploads NONE = new Uploads(List.of(), List.of(), false);

    public Uploads {
        files = List.copyOf(files);
        deletions = List.copyOf(deletions);
    }

    Uploads plus(Uploads more) {
        return new Uploads(
                Stream.concat(files.stream(), more.files.stream()).toList(),
                Deletions.sum(Stream.concat(deletions.stream(), more.deletions.stream())),
                hasLedCopies || more.hasLedCopies);
    }

    static Uploads read(WireReader in) {
        return new Uploads(
                in.getList(Long.BYTES, LogFile::read), in.getList(Integer.BYTES, Deletions::read), in.getByte() != 0);
    }

    void write(WireWriter out) {
        out.putList(files, file -> file.write(out)).putList(deletions, each -> each.write(out));
        out.putByte(hasLedCopies ? 1 : 0);
    }
}
