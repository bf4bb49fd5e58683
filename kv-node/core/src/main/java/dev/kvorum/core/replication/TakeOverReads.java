package dev.kvorum.core.replication;

import dev.kvorum.core.ring.Row;
import dev.kvorum.core.shard.MachineContext;

/** Decides how many other replicas a home (write coordinator) must read before it overwrites a key. */
final class TakeOverReads {

    private final MachineContext here;
    private final KeysReadSinceTakeOver readKeys;

    TakeOverReads(MachineContext here) {
        this.here = here;
        this.readKeys = new KeysReadSinceTakeOver(here.config.rememberedKeys(), here.session());
    }

    /**
     * How many other replicas must be read before this write can be applied. None if this home has read the key since
     * it took over, or if an unconditional write comes with a context that says what it replaces. Otherwise the write
     * could miss a value that the previous home acknowledged, and clients would then see that value again beside the
     * new one. In a bucket that keeps the last write, a missed value could even have a later timestamp and win.
     */
    int needed(WriteOperation write) {
        boolean saysWhatItOverwrites = write.request.context() != null
                && Mutations.isUnconditional(write.operation)
                && !here.table().keepsLastWrite(write.key());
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
     * Notes that this write was applied on top of everything acknowledged so far, so the key's next write needs no
     * read.
     */
    void remember(WriteOperation write) {
        if (write.hasTakenOver) {
            readKeys.add(write.key(), write.takeOver);
        }
    }
}
