package dev.kvorum.core.authority.state;

import dev.kvorum.core.authority.command.Texts;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ring changes and shard splits that a cluster has gone through.
 *
 * @param changes the latest {@value #MOST_KEPT} ring changes, oldest first; only the last one can be running
 * @param target the placement of shards that the running ring change shall reach
 * @param splits how often the number of shards has doubled
 */
public record RingHistory(List<RingChange> changes, RingTarget target, int splits) {

    static final RingHistory NONE = new RingHistory(List.of(), RingTarget.NONE, 0);
    static final int MOST_KEPT = 20;

    public RingHistory {
        changes = List.copyOf(changes);
    }

    public @Nullable RingChange running() {
        return changes.isEmpty() || changes.getLast().state() != RingChange.State.RUNNING ? null : changes.getLast();
    }

    public RingHistory begun(RingChange change, RingTarget next) {
        List<RingChange> more = new ArrayList<>(changes.subList(changes.size() < MOST_KEPT ? 0 : 1, changes.size()));
        more.add(change);
        return new RingHistory(more, next, splits);
    }

    public RingHistory ended(RingChange.State how) {
        List<RingChange> all = new ArrayList<>(changes);
        all.add(all.removeLast().with(how));
        return new RingHistory(all, RingTarget.NONE, splits);
    }

    public RingHistory split() {
        return new RingHistory(changes, target, splits + 1);
    }

    static RingHistory read(WireReader in) {
        return new RingHistory(Texts.list(in, Long.BYTES, RingChange::read), RingTarget.read(in), in.getByte());
    }

    byte[] encode() {
        WireWriter out = new WireWriter().putVar(changes.size());
        changes.forEach(change -> change.write(out));
        target.write(out);
        return out.putByte(splits).toBytes();
    }
}
