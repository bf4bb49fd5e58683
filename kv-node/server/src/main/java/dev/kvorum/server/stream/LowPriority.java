package dev.kvorum.server.stream;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a thread give way to the loops when processors are scarce. On Linux, the JVM ignores a thread's priority. */
final class LowPriority {

    private static final Logger LOG = LoggerFactory.getLogger(LowPriority.class);

    /**
     * About a tenth of a usual thread's share. With less, a busy host could keep the thread from a safepoint, or from
     * releasing a lock of RocksDB, for long enough to stall the loops.
     */
    private static final int NICE = 10;

    private static final int PRIO_PROCESS = 0;
    private static final int CALLER = 0;

    private LowPriority() {}

    /** Lowers the calling thread for good, with all threads that it starts later. */
    @SuppressWarnings("restricted") // the node is started with --enable-native-access
    static void take() {
        // Elsewhere the same call would lower the whole process.
        if (!"Linux".equals(System.getProperty("os.name"))) {
            return;
        }
        try {
            Linker linker = Linker.nativeLinker();
            var signature = FunctionDescriptor.ofVoid(JAVA_INT, JAVA_INT, JAVA_INT);
            linker.downcallHandle(linker.defaultLookup().findOrThrow("setpriority"), signature)
                    .invokeExact(PRIO_PROCESS, CALLER, NICE);
        } catch (Throwable unavailable) {
            LOG.debug("a stream keeps the usual priority: {}", unavailable.toString());
        }
    }
}
