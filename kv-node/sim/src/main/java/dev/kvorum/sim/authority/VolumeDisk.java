package dev.kvorum.sim.authority;

import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.Entry;
import dev.kvorum.core.node.AuthorityGroupWrite;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayDeque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one simulated node. Writes become durable in the order in which they were submitted, several at a time.
 */
final class VolumeDisk {

    /**
     * A write that is not synced yet. {@code opId} is 0 for a compaction of the log, because nothing waits for its end.
     */
    private record Pending(long opId, @Nullable AuthorityGroupWrite write, long compactThrough) {}

    private final AuthorityShell node;
    private final int syncMostUs;
    private final Dice dice;
    private final ArrayDeque<Pending> unsynced = new ArrayDeque<>();
    private int slowness = 1;
    private boolean committing;

    VolumeDisk(AuthorityShell node, int syncMostUs, Dice dice) {
        this.node = node;
        this.syncMostUs = syncMostUs;
        this.dice = dice;
    }

    static long sizeBytes(AuthorityGroupWrite write) {
        Stream<byte[]> parts = switch (write) {
            case AuthorityGroupWrite.LogWrite log -> log.entries().stream().map(Entry::payload);
            case AuthorityGroupWrite.StateWrite applied -> applied.state().sections().values().stream();
            case AuthorityGroupWrite.SnapshotWrite whole -> whole.state().sections().values().stream();
        };
        return parts.mapToLong(part -> part.length).sum();
    }

    /** Makes each sync slower by this factor; 1 is a healthy disk. */
    void slow(int factor) {
        slowness = factor;
    }

    void write(long opId, AuthorityGroupWrite write) {
        submit(new Pending(opId, write, 0));
    }

    void compact(long through) {
        submit(new Pending(0, null, through));
    }

    private void submit(Pending change) {
        unsynced.add(change);
        if (!committing) {
            committing = true;
            commit();
        }
    }

    private void commit() {
        int batch = unsynced.size();
        if (batch == 0) {
            committing = false;
            return;
        }
        node.laterInThisLife(dice.between(20L, syncMostUs) * slowness, () -> {
            if (unsynced.size() < batch) {
                return; // the volume was replaced, and the process is about to end
            }
            long[] done = new long[batch];
            for (int i = 0; i < batch; i++) {
                done[i] = sync(unsynced.removeFirst());
            }
            for (long opId : done) {
                node.onStored(opId);
            }
            commit();
        });
    }

    private long sync(Pending change) {
        AuthorityGroupWrite write = change.write();
        if (write == null) {
            node.volume().compact(change.compactThrough());
        } else {
            node.volume().apply(write);
            node.onDurable(write);
        }
        return change.opId();
    }

    /** The process ends. Of the writes that were not synced, the first few survive; how many is random. */
    void tear() {
        crash(dice.below(unsynced.size() + 1));
    }

    /** The process ends. Of the writes that were not synced, only the first {@code kept} survive. */
    void crash(int kept) {
        for (int i = 0; i < kept; i++) {
            sync(unsynced.removeFirst());
        }
        if (kept > 0 && !unsynced.isEmpty() && node.volume().damage instanceof Damage.None) {
            node.volume().damage = new Damage.TornTail();
        }
        unsynced.clear();
        committing = false;
    }
}
