package dev.kvorum.sim.group;

import dev.kvorum.sim.engine.Dice;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The disk of one simulated node of a Raft group. Changes become durable in the order in which they were submitted,
 * several at a time.
 */
final class LogDisk {

    private final GroupNode node;
    private final int syncMostUs;
    private final Dice dice;
    private final ArrayDeque<DiskImage.Change> unsynced = new ArrayDeque<>();
    private DiskImage durable;
    private DiskImage visible;
    private int slowness = 1;
    private boolean busy;

    LogDisk(GroupNode node, int syncMostUs, DiskImage image, Dice dice) {
        this.node = node;
        this.syncMostUs = syncMostUs;
        this.dice = dice;
        durable = image;
        visible = image.copy();
    }

    /** The synced content of the disk, which a process would find after a crash. */
    DiskImage durable() {
        return durable;
    }

    /** The content of the disk with all submitted changes, synced or not. */
    DiskImage visible() {
        return visible;
    }

    /** Makes each sync slower by this factor; 1 is a healthy disk. */
    void slow(int factor) {
        slowness = factor;
    }

    void submit(DiskImage.Change change) {
        unsynced.add(change);
        visible.apply(change);
        if (!busy) {
            busy = true;
            node.laterInThisLife(dice.between(5L, 50L), this::commit);
        }
    }

    private void commit() {
        int batch = unsynced.size();
        if (batch == 0) {
            busy = false;
            return;
        }
        node.laterInThisLife(dice.between(20L, syncMostUs) * slowness, () -> {
            onSynced(batch);
            commit();
        });
    }

    private void onSynced(int batch) {
        List<DiskImage.Change> synced = new ArrayList<>();
        for (int i = 0; i < batch; i++) {
            DiskImage.Change change = unsynced.removeFirst();
            durable.apply(change);
            synced.add(change);
        }
        synced.forEach(node::onDurable);
    }

    /** The process ends. Of the changes that were not synced, only the first {@code kept} survive. */
    void crash(int kept) {
        for (int i = 0; i < kept; i++) {
            durable.apply(unsynced.removeFirst());
        }
        replace(durable);
    }

    /**
     * The process ends. Of the changes that were not synced, the first few survive; how many is random. Returns whether
     * any were lost.
     */
    boolean tear() {
        int kept = dice.below(unsynced.size() + 1);
        boolean isTorn = kept < unsynced.size();
        crash(kept);
        return isTorn;
    }

    /** Replaces the content of the disk, as if another volume was mounted. */
    void replace(DiskImage image) {
        unsynced.clear();
        busy = false;
        durable = image;
        visible = image.copy();
    }
}
