package dev.kvorum.lua;

import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.redis.ScriptEngine.Caller;
import dev.kvorum.core.redis.ScriptLimits;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds the scripts of one state to their limits on instructions, memory and processor time. It owns the state's hook
 * and allocator. Once a script is stopped, each of its instructions and calls raises an error, so {@code pcall} cannot
 * go on.
 *
 * <p>One instruction can take milliseconds, as when it compares two long strings. So a second thread samples the
 * processor time of the script's thread, and a run costs the greater of its count and its time.
 */
final class Meter {

    private static final int COUNT_EVERY = 250;
    private static final int ON_CALL = 1;
    private static final int ON_RETURN = 2;
    private static final int ON_COUNT = 8;
    private static final long SAMPLE_NS = 4_000_000;

    private static final ThreadLocal<@Nullable Meter> RUNNING = new ThreadLocal<>();
    private static final long COUNTING_HOOK =
            Api.pointerTo((_, _, _, _) -> running().count(COUNT_EVERY));
    private static final long ALLOCATOR =
            Api.pointerTo((_, block, from, to) -> running().allocate(block, from, to));
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final ScheduledExecutorService SAMPLER = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("lua-meter").daemon().factory());

    private final long state;
    private final long instructionNs;
    private final MemorySegment plainAllocator;

    private long raisingHook;
    private long allowed = Long.MAX_VALUE;
    private ScriptLimits limits = ScriptLimits.NARROW;
    private long copiedBytes;
    private long counted;
    private long grownBytes;
    private boolean inJava;
    private boolean hasRefused;
    private volatile @Nullable RuntimeException stopped;

    // Shared with the sampler, under this object's lock.
    private @Nullable Caller caller;
    private long thread;
    private boolean isSampling;
    private boolean isTimed;
    private long timedSinceNs;
    private long lastProcessorNs;
    private long sampledNs;
    private long cutShortAt = Long.MAX_VALUE;

    Meter(long state, long instructionNs) {
        this.state = state;
        this.instructionNs = instructionNs;
        this.plainAllocator = MemorySegment.ofAddress(Api.GET_ALLOCATOR.call(state));
    }

    private static Meter running() {
        return Objects.requireNonNull(RUNNING.get());
    }

    /** Notes the hook that {@code sandbox.lua} has set, which raises the pending error. */
    void adoptRaisingHook() {
        raisingHook = Api.GET_HOOK.call(state);
    }

    synchronized void begin(Caller request) {
        RUNNING.set(this);
        caller = request;
        limits = request.limits();
        allowed = limits.units() - request.instructions(0);
        copiedBytes = 0;
        counted = 0;
        grownBytes = 0;
        sampledNs = 0;
        stopped = null;
        startClock();
        countAgain();
    }

    /** Returns what the run has cost, in instructions. */
    synchronized long end() {
        isTimed = false;
        RUNNING.set(null);
        caller = null;
        return cost();
    }

    private long cost() {
        return Math.max(counted, sampledNs / instructionNs);
    }

    /** Charges the work of a Java function, and throws if the script is stopped. */
    void spend(long instructions) {
        count(instructions);
        RuntimeException cause = stopped;
        if (cause != null) {
            throw cause;
        }
    }

    private long count(long instructions) {
        counted += instructions;
        if (counted > allowed && stopped == null) {
            stop(tooLong("instructions than fit into"));
        } else if (counted > cutShortAt && stopped == null) {
            stop(new NotLoaded());
        }
        return counted;
    }

    /** The JIT would inline a concatenation, with a large frame, into functions that recurse a thousand levels deep. */
    private LimitPassed tooLong(String what) {
        return new LimitPassed(
                String.format(Locale.ROOT, "the script needs more %s %d ms of CPU", what, limits.cpuMs()));
    }

    private LimitPassed tooLarge(long bytes, String what) {
        return LimitPassed.onMemory(
                String.format(Locale.ROOT, "the script needs more than %d MiB of memory%s", bytes >> 20, what));
    }

    /** Ends the script if a library function is about to make a string that is too long. */
    void checkLength(long bytes) {
        if (bytes > limits.stringBytes()) {
            throw stop(tooLarge(limits.stringBytes(), " for one string"));
        }
    }

    /** Charges what is copied to the heap for one call or answer. A table can name the same string many times. */
    void copy(long bytes) {
        copiedBytes += bytes;
        if (copiedBytes > limits.copiedBytes()) {
            throw stop(tooLarge(limits.copiedBytes(), " for one command or answer"));
        }
    }

    void forgetCopies() {
        copiedBytes = 0;
    }

    boolean isStopped() {
        return stopped != null;
    }

    /** Ends the script for good, and returns the first cause, which its caller will get. */
    synchronized RuntimeException stop(RuntimeException cause) {
        RuntimeException first = Objects.requireNonNullElse(stopped, cause);
        stopped = first;
        Api.SET_HOOK.call(state, raisingHook, ON_CALL | ON_RETURN | ON_COUNT, 1);
        return first;
    }

    synchronized void raiseOnReturn() {
        if (stopped == null) {
            Api.SET_HOOK.call(state, raisingHook, ON_RETURN | ON_COUNT, 1);
        }
    }

    /** Setting a hook drops the instructions since the last count, so they are charged in full. */
    synchronized void countAgain() {
        count(COUNT_EVERY);
        if (stopped == null) {
            Api.SET_HOOK.call(state, COUNTING_HOOK, ON_COUNT, (long) COUNT_EVERY * limits.instructionsPerUnit());
        }
    }

    /**
     * Calls the function below the arguments on top, with limited memory and the error handler at place 1. Returns
     * whether it succeeded.
     */
    boolean callLimited(int arguments) {
        Api.SET_ALLOCATOR.call(state, ALLOCATOR);
        int status = (int) Api.PCALL.call(state, arguments, 1, 1);
        Api.SET_ALLOCATOR.call(state, plainAllocator.address());
        spend(0);
        return status == 0;
    }

    /** While Java runs, no allocation is refused, because Lua would raise an error. Its next charge ends it instead. */
    void setInJava(boolean now) {
        inJava = now;
    }

    boolean hasRefusedMemory() {
        return hasRefused;
    }

    private long allocate(long block, long fromBytes, long toBytes) {
        if (toBytes > fromBytes) {
            if (toBytes - fromBytes > limits.memoryBytes() - grownBytes) {
                stop(tooLarge(limits.memoryBytes(), ""));
            }
            if (!inJava && (stopped instanceof LimitPassed || toBytes > limits.memoryBytes())) {
                hasRefused = true;
                return 0;
            }
        }
        grownBytes += toBytes - fromBytes;
        return Api.invoke(plainAllocator, 0, block, fromBytes, toBytes);
    }

    /** Commands are not timed: they have a budget of their own, and their first use loads classes. */
    synchronized void stopClock() {
        isTimed = false;
    }

    synchronized void startClock() {
        cutShortAt = Objects.requireNonNull(caller).cutShortAt(cost());
        isTimed = true;
        timedSinceNs = System.nanoTime();
        if (!isSampling) {
            isSampling = true;
            thread = Thread.currentThread().threadId();
            lastProcessorNs = THREADS.getThreadCpuTime(thread);
            sampleLater();
        }
    }

    private void sampleLater() {
        var _ = SAMPLER.schedule(this::sample, SAMPLE_NS, TimeUnit.NANOSECONDS);
    }

    private synchronized void sample() {
        isSampling = isTimed;
        if (!isTimed) {
            return;
        }
        long processorNs = THREADS.getThreadCpuTime(thread);
        // A sample that comes late must not charge a short script for all else that the thread did meanwhile.
        sampledNs += Math.min(processorNs - lastProcessorNs, Math.max(SAMPLE_NS, System.nanoTime() - timedSinceNs));
        lastProcessorNs = processorNs;
        if (sampledNs / instructionNs > allowed) {
            stop(tooLong("time than"));
        } else if (sampledNs / instructionNs > cutShortAt) {
            stop(new NotLoaded());
        }
        RuntimeException interruption = caller == null ? null : caller.interruption();
        if (interruption != null) {
            stop(interruption);
        }
        sampleLater();
    }
}
