package dev.kvorum.server.background;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells Linux that the JIT's compilers, streams and compactions are batch work: they then never interrupt an event loop
 * when they wake up, and an event loop that wakes up interrupts them. That matters only while all processors are busy.
 * Elsewhere this class does nothing.
 *
 * <p>The optimising compiler also gets a lower priority. A copy runs much code for the first time, and would otherwise
 * lose a quarter of the processors to compilations that end too late for it. A process cannot raise a priority again,
 * so this begins with the node's first ring change or stream, not with its start.
 */
final class Scheduling {

    private static final Logger LOG = LoggerFactory.getLogger(Scheduling.class);

    /** The threads whose names begin like this get a priority so much lower. */
    private record Kind(String name, int nicer) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("C1 Compiler", 0), new Kind("C2 Compiler", 8), new Kind("stream-", 0), new Kind("rocksdb:low", 0));

    private static final Path THREADS = Path.of("/proc/self/task");

    /** The number of {@code sched_setattr}, for which most C libraries have no function. */
    private static final Map<String, Long> CALL_BY_PROCESSOR = Map.of("amd64", 314L, "aarch64", 274L);

    private static final int SCHED_OTHER = 0;
    private static final int SCHED_BATCH = 3;

    /** The size of {@code struct sched_attr}, and the offsets in it. */
    private static final int ATTRIBUTES_BYTES = 48;

    private static final int POLICY_AT = 4;
    private static final int NICE_AT = 16;
    private static final int SLICE_AT = 24;

    /** Longer than the default. From Linux 6.12, a thread with a shorter time slice interrupts these when it wakes. */
    private static final long SLICE_NS = 4_000_000;

    /** The places in a thread's {@code stat}, counted from the field behind its name. */
    private static final int NICE_FIELD = 16;

    private static final int POLICY_FIELD = 38;

    private final long call = CALL_BY_PROCESSOR.getOrDefault(System.getProperty("os.arch"), 0L);
    private final @Nullable MethodHandle syscall = call != 0 && Files.isDirectory(THREADS) ? link() : null;

    @SuppressWarnings("restricted") // the node runs with --enable-native-access
    private static MethodHandle link() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("syscall"),
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG),
                Linker.Option.firstVariadicArg(1));
    }

    /** Treats all such threads that run now and were not treated before. A failure only costs speed. */
    synchronized void giveWay() {
        if (syscall == null) {
            return;
        }
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
            for (Path thread : threads) {
                treat(syscall, thread);
            }
        } catch (Throwable failure) {
            LOG.debug("the scheduling of threads is unchanged", failure);
        }
    }

    private void treat(MethodHandle linked, Path thread) throws Throwable {
        String stat;
        try {
            stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return;
        }
        List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
        for (Kind kind : KINDS) {
            if (stat.startsWith(kind.name(), stat.indexOf('(') + 1)
                    && Integer.parseInt(fields.get(POLICY_FIELD)) == SCHED_OTHER) {
                long id = Long.parseLong(thread.getFileName().toString());
                set(linked, id, Integer.parseInt(fields.get(NICE_FIELD)) + kind.nicer());
            }
        }
    }

    private void set(MethodHandle linked, long threadId, int nice) throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
            attributes.set(JAVA_INT, 0, ATTRIBUTES_BYTES);
            attributes.set(JAVA_INT, POLICY_AT, SCHED_BATCH);
            attributes.set(JAVA_INT, NICE_AT, nice);
            attributes.set(JAVA_LONG, SLICE_AT, SLICE_NS);
            if ((long) linked.invokeExact(call, threadId, attributes, 0L) != 0) {
                LOG.debug("the kernel has refused to change the scheduling of thread {}", threadId);
            }
        }
    }
}
