package dev.kvorum.core.replication;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Row;

/**
 * Decides how many other replicas a home must read before it overwrites a key, so that it does not miss a value that
 * its predecessor acknowledged.
 */
final class TakeOverReads {

    private final LaneState here;
    private final KeysReadSinceTakeOver readKeys;
    private final SlotsReadSinceTakeOver readSlots = new SlotsReadSinceTakeOver();

    TakeOverReads(LaneState here) {
        this.here = here;
        this.readKeys = new KeysReadSinceTakeOver(here.config.rememberedKeys(), here.session());
    }

    /**
     * How many other replicas must be read before this write can be applied. Without that read, the write could miss a
     * value that a previous home acknowledged, and clients would see that value beside the new one. In a
     * last-write-wins bucket, the missed value could even have a later timestamp and win.
     *
     * <p>No read is needed if this node has read the key, or its whole slot, since the last take-over. Nor is one
     * needed for an unconditional write whose context says what it replaces, except in a last-write-wins bucket, or if
     * the context's time is far ahead and only a value on another replica can justify it.
     */
    int needed(WriteOperation write) {
        boolean saysWhatItOverwrites = write.request.context() != null
                && write.isUnconditional()
                && !here.table().keepsLastWrite(write.key())
                && !Mutations.hasUnknownTime(here, write);
        Row row = here.table().row(write.shard);
        int toRead = here.table().takeOverReads(write.key(), write.shard) - (here.votes() ? 1 : 0);
        int others = Math.max(0, Math.min(toRead, row.mostOthersToRead()));
        write.askedHlc = here.nextHlc(0);
        boolean knowsNewest = here.homes.isSelf(write.shard) && here.votes() && wasRead(write, others);
        // No replica acknowledges a program that only reads, so a home that was replaced would not notice.
        boolean onlyReads = write.operation.onlyReads();
        if (saysWhatItOverwrites || (knowsNewest && !onlyReads)) {
            return 0;
        }
        return withinReach(others, write, row);
    }

    /** Whether the write's key was read since the last take-over. If so, moves {@code askedHlc} back accordingly. */
    private boolean wasRead(WriteOperation write, int others) {
        long slotHlc = readSlots.askedHlc(write, others);
        boolean wasRead = slotHlc != 0 || readKeys.contains(write.key(), write.takeOver);
        if (wasRead) {
            // The clock may have been far ahead when the slot was read, which must not spread to all its keys.
            write.askedHlc = Math.min(write.askedHlc, slotHlc);
        }
        return wasRead;
    }

    private int withinReach(int needed, WriteOperation write, Row row) {
        if (!here.table().isSloppy(write.key()) || !write.isUnconditional()) {
            return needed;
        }
        int live = (int) row.voters().stream().filter(here.view()::isVoting).count();
        write.readsTooFew = live < needed;
        return Math.min(live, needed);
    }

    /**
     * If this write was preceded by a read of enough replicas to see all acknowledged writes, remembers its key. The
     * key's next write then needs no such read.
     */
    void remember(WriteOperation write) {
        if (write.hasTakenOver) {
            readKeys.add(write.key(), write.takeOver);
        }
    }

    /** If the replicas that were read before this write agreed on its whole slot or shard, remembers those slots. */
    void rememberSlots(WriteOperation write, Gather gather) {
        SlotRange slots = gather.agreedSlots();
        if (write.hasTakenOver && slots != null) {
            readSlots.add(write, gather.need, slots);
            if (slots.equals(SlotRange.of(here.ring(), write.shard))) {
                here.trace(Event.SHARD_AGREED, write.shard);
            }
        }
    }
}
