package dev.kvorum.core.lane;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** A program that takes too long for an event loop. It touches no state of its lane. */
public interface WorkerTask {

    /** The objects of the store, as they are or as they were. */
    interface Reader {
        /**
         * Reads the store, and may block. The result reflects each write that the lane had emitted before the task.
         * Null if that fails.
         */
        @Nullable
        KvObject read(Key key);

        /**
         * Shows the slot's stored objects with the {@link Key#bucket} of {@code from}, in order and from that name on,
         * until the visitor returns false. They are as new as those of {@link #read}. Returns false if that fails.
         */
        boolean list(int slot, Key from, BiPredicate<Key, KvObject> visitor);
    }

    /** Some slots of the store at one moment. It may be read by any worker thread, and is closed by one. */
    interface Pin extends Reader {
        void close();
    }

    /** What the worker thread offers. */
    interface Worker extends Reader {

        /** Has each write that the lane knew to be stored before the task, also if that {@link #isBrief}. */
        Pin pin(SlotRange slots);

        /** The script engine of this thread. From the first call on, {@code SCRIPT KILL} applies to the task. */
        Scripts scripts(int bucket);

        /** An empty file. Throws {@link java.io.UncheckedIOException} if the node can make none. */
        Scratch newScratch();
    }

    /** Never throws an exception. */
    void run(Worker worker);

    /** Whether it only uses a scratch file or a pin, and so need not wait for the lane's writes. */
    default boolean isBrief() {
        return false;
    }

    /** Ends the task soon, without an effect. May be called from any thread. */
    void kill();
}
