package dev.kvorum.benchmarks.overload;

import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.ProcessUsage;
import dev.kvorum.benchmarks.servers.Servers;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * The mode {@code ./kvorum bench --overload}, which measures how servers behave under too many writes. It first finds
 * their peak rate with closed loops. Then it sends at three fixed rates in turn: half of the peak, a multiple of the
 * peak, and half again to see them recover.
 *
 * @param batch how many keys each command writes
 */
public record Overload(Servers servers, Workload workload, int batch) {

    private static final int CONNECTIONS_PER_SERVER = 2_000;
    private static final int ROW_SECONDS = 5;
    private static final int RECOVERY_SECONDS = 10;
    private static final int LEAST_GOODPUT_PERCENT = 80;
    private static final int MAX_REFUSAL_MS = 5;

    /** The peak rate is the best of several runs, one with each of these numbers of keys in flight. */
    private static final List<Integer> WIDTHS = List.of(256, 1_024, 4_096);

    /**
     * Runs all phases of the overload test and prints their results. Returns whether the intended load was sent, and
     * goodput, the latency of refusals and the recovery time met their goals.
     */
    public boolean run(int factor, int warmUpSeconds) throws IOException {
        Requests requests = new Requests(workload, new SplittableRandom(1));
        try (Crowd crowd = new Crowd(() -> {
            requests.setAny(batch);
            return requests.take();
        })) {
            for (SocketAddress server : servers.addresses()) {
                crowd.connect(server, CONNECTIONS_PER_SERVER);
            }
            System.out.println(Period.HEAD);
            crowd.closedLoop(Math.ceilDiv(WIDTHS.get(1), batch), warmUpSeconds);
            long peak = peak(crowd);
            Period before = print("before", crowd.openLoop(peak / 2, ROW_SECONDS));
            Period flood = flood(crowd, peak * factor);
            int recovery = recoverySeconds(crowd, peak / 2, before);
            // Measure the peak again: if the nodes were still warming up the first time, goodput would look too good.
            Period again = print("closed again", crowd.closedLoop(Math.ceilDiv(WIDTHS.getLast(), batch), ROW_SECONDS));
            boolean coped = judge(flood, Math.max(peak, again.goodPerSecond()), recovery);
            return coped && 100 * flood.sent >= 95 * peak * factor * flood.seconds;
        }
    }

    private long peak(Crowd crowd) throws IOException {
        long peak = 0;
        for (int width : WIDTHS) {
            int outstanding = Math.ceilDiv(width, batch);
            Period closed = print("closed " + outstanding, crowd.closedLoop(outstanding, ROW_SECONDS));
            peak = Math.max(peak, closed.goodPerSecond());
        }
        if (peak < 2) {
            throw new IllegalStateException("the servers accept next to no writes even without overload");
        }
        return peak;
    }

    private Period flood(Crowd crowd, long perSecond) throws IOException {
        Period all = new Period();
        while (all.seconds < workload.seconds()) {
            int seconds = Math.min(ROW_SECONDS, workload.seconds() - all.seconds);
            all.add(print("overload " + (all.seconds + seconds) + " s", crowd.openLoop(perSecond, seconds)));
        }
        return print("overload, all", all);
    }

    /**
     * Measures how many seconds the servers need to recover from the overload. They have recovered when errors have
     * ended for good, and the median latency is at most twice that before the overload. A later slow second does not
     * count, because compactions cause those at any time.
     */
    private int recoverySeconds(Crowd crowd, long perSecond, Period before) throws IOException {
        int last = 0;
        for (int second = 1; second <= RECOVERY_SECONDS + 2; second++) {
            Period after = print("after " + second + " s", crowd.openLoop(perSecond, 1));
            boolean stillSlow = last == second - 1 && Period.ms(after.good, 50) > 2 * Period.ms(before.good, 50);
            if (!after.isClean() || stillSlow) {
                last = second;
            }
        }
        return last;
    }

    private static boolean judge(Period flood, long peak, int recoverySeconds) {
        long percent = 100 * flood.goodPerSecond() / peak;
        double refusalMs = Period.ms(flood.refused, 50);
        System.out.printf(
                Locale.ROOT,
                "sent %.1f x the peak of %d/s: goodput %d %%, median refusal %.1f ms, %s%n",
                (double) flood.sent / flood.seconds / peak,
                peak,
                percent,
                refusalMs,
                recoverySeconds <= RECOVERY_SECONDS ? "normal after " + recoverySeconds + " s" : "not normal in time");
        return percent >= LEAST_GOODPUT_PERCENT && refusalMs <= MAX_REFUSAL_MS && recoverySeconds <= RECOVERY_SECONDS;
    }

    private Period print(String phase, Period period) {
        System.out.println(period.line(phase, ProcessUsage.largestRssMib(servers.pids())));
        if (!period.lastError.isEmpty()) {
            System.out.println("  " + period.lastError);
        }
        return period;
    }
}
