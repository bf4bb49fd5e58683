package dev.kvorum.server.resp.tools.stats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The CPU time that this process has used, and its resident memory. All are 0 where there is no {@code /proc}. */
record ProcessUse(long systemMs, long userMs, long residentBytes) {

    private static final Path STAT = Path.of("/proc/self/stat");
    private static final Path STATUS = Path.of("/proc/self/status");

    /** The unit of the times in {@code /proc/self/stat}, whatever the kernel's timer rate. */
    private static final int TICK_MS = 10;

    static ProcessUse now() {
        try {
            String stat = Files.readString(STAT);
            // The process name comes before the numbers, in parentheses, and may itself contain blanks and parentheses.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            long residentKib = Files.readAllLines(STATUS).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
            return new ProcessUse(
                    Long.parseLong(fields[12]) * TICK_MS, Long.parseLong(fields[11]) * TICK_MS, residentKib << 10);
        } catch (IOException notLinux) {
            return new ProcessUse(0, 0, 0);
        }
    }
}
