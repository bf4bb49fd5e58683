package dev.kvorum.core.node.watch;

import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Where a watch resumes: one revision for each of some equal ranges of slots. It names no shard, so it stays valid when
 * shards are split. Above 256 shards, neighbours share their lowest revision, so that the text fits into a URL.
 *
 * @param revisions in the order of the slots; their number is a power of two
 */
public record WatchCursor(List<Long> revisions) {
    private static final int MAX_RANGES = 256;
    private static final int FORM = 1;

    public WatchCursor {
        int group = Math.max(1, revisions.size() / MAX_RANGES);
        List<Long> lowest = new ArrayList<>();
        for (int first = 0; first < revisions.size(); first += group) {
            lowest.add(Collections.min(revisions.subList(first, first + group)));
        }
        revisions = List.copyOf(lowest);
    }

    long revisionOf(SlotRange slots) {
        int width = Slots.COUNT / revisions.size();
        return Collections.min(revisions.subList(slots.first() / width, (slots.end() - 1) / width + 1));
    }

    /** Its checksum covers cluster and selection, because a watch of other keys would miss their earlier changes. */
    public String text(String clusterId, Selection selection) {
        long least = Collections.min(revisions);
        WireWriter out = new WireWriter().putByte(FORM).putLong(least);
        out.putList(revisions, revision -> out.putVar(revision - least));
        WireWriter covered = new WireWriter().putRaw(out.toBytes()).putText(clusterId);
        selection.write(covered);
        CRC32C checksum = new CRC32C();
        checksum.update(covered.toBytes());
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(out.putInt((int) checksum.getValue()).toBytes());
    }

    /** The cursor whose {@link #text} this is; null if there is none. */
    public static @Nullable WatchCursor parse(String text, String clusterId, Selection selection) {
        List<Long> revisions = new ArrayList<>();
        try {
            WireReader in = new WireReader(Base64.getUrlDecoder().decode(text));
            if (in.getByte() != FORM) {
                return null;
            }
            long least = in.getLong();
            for (int left = in.getCount(1); left > 0; left--) {
                revisions.add(least + in.getVar());
            }
        } catch (IllegalArgumentException | MalformedException noCursor) {
            return null;
        }
        if (Integer.bitCount(revisions.size()) != 1 || Collections.min(revisions) <= 0) {
            return null;
        }
        WatchCursor cursor = new WatchCursor(revisions);
        return cursor.text(clusterId, selection).equals(text) ? cursor : null;
    }
}
