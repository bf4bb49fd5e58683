package dev.kvorum.server.resp.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The processor time that this process has used, in seconds, in the form in which {@code INFO} shows it. */
record CpuTime(String system, String user) {

    private static final Path STAT = Path.of("/proc/self/stat");

    /** The unit of the times in {@code /proc/self/stat}: hundredths of a second, whatever the kernel's timer rate. */
    private static final double TICKS_PER_SECOND = 100;

    /** Reads the system and user CPU time of this process. Both are zero where {@code /proc} does not provide them. */
    static CpuTime now() {
        try {
            String stat = Files.readString(STAT);
            // The process name comes before the numbers, in parentheses, and may itself contain blanks and parentheses.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return new CpuTime(seconds(fields[12]), seconds(fields[11]));
        } catch (IOException notLinux) {
            return new CpuTime("0", "0");
        }
    }

    private static String seconds(String ticks) {
        return String.format(Locale.ROOT, "%.6f", Long.parseLong(ticks) / TICKS_PER_SECOND);
    }
}
