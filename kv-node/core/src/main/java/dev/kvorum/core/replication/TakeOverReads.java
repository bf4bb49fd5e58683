package dev.kvorum.core.replication;

import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.shard.LaneState;

/**
 * Decides how many other replicas a home must read before it overwrites a key, so that it does not miss a value that
 * its predecessor acknowledged.
 */
final class TakeOverReads {

    private final LaneState here;
    private final KeysReadSinceTakeOver readKeys;

    TakeOverReads(LaneState here) {
        this.here = here;
        this.readKeys = new KeysReadSinceTakeOver(here.config.rememberedKeys(), here.session());
    }

    /**
     * How many other replicas must be read before this write can be applied. Without that read, the write could miss a
     * value that a previous home acknowledged, and clients would see that value beside the new one. In a
     * last-write-wins bucket, the missed value could even have a later timestamp and win.
     *
     * <p>No read is needed if this node has read the key since the last take-over. Nor is one needed for an
     * unconditional write whose context says what it replaces, except in a last-write-wins bucket, or if the context's
     * time is far ahead and only a value on another replica can justify it.
     */
    int needed(WriteOperation write) {
        boolean saysWhatItOverwrites = write.request.context() != null
                && Mutations.isUnconditional(write.operation)
                && !here.table().keepsLastWrite(write.key())
                && !Mutations.hasUnknownTime(here, write);
        boolean knowsNewest =
                here.homes.isSelf(write.shard) && here.votes() && readKeys.contains(write.key(), write.takeOver);
        write.askedHlc = knowsNewest ? 0 : here.nextHlc(0);
        if (saysWhatItOverwrites || knowsNewest) {
            return 0;
        }
        Row row = here.table().row(write.shard);
        int toRead = here.table().takeOverReads(write.key(), write.shard) - (here.votes() ? 1 : 0);
        return withinReach(Math.max(0, Math.min(toRead, row.mostOthersToRead())), write, row);
    }

    private int withinReach(int needed, WriteOperation write, Row row) {
        if (!here.table().isSloppy(write.key()) || !Mutations.isUnconditional(write.operation)) {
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
}
