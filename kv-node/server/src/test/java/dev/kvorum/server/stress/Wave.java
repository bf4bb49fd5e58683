package dev.kvorum.server.stress;

import dev.kvorum.server.stress.Caller.Case;
import dev.kvorum.server.stress.SmallNode.CpuTime;
import dev.kvorum.server.thread.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Hundreds of connections that send their requests at once, while a bystander on each node sends PING. */
final class Wave {

    private static final int CONNECTIONS = Integer.getInteger("kvorum.stress.connections", 200);
    private static final int MAX_PING_CPU_MS = 400;

    /** One full collection of the small heap takes about 200 ms, whatever the loops do. */
    private static final int MAX_PING_COLLECTOR_MS = 1_000;

    /** Among so many cases, some are cheap. */
    private static final int MIN_MIXED_CASES = 20;

    private final List<SmallNode> nodes;
    private final SplittableRandom random;
    private final List<Caller> callers = new ArrayList<>();
    private final List<Client> others = new ArrayList<>();
    private final Set<String> faults = Collections.synchronizedSet(new TreeSet<>());
    private volatile boolean isOver;

    Wave(List<SmallNode> nodes, SplittableRandom random) {
        this.nodes = nodes;
        this.random = random;
    }

    static String title(List<Case> cases) {
        return cases.size() == 1 ? cases.getFirst().toString() : cases.size() + " cases";
    }

    /** Returns what went wrong. */
    Set<String> run(List<Case> cases) throws Exception {
        List<Jobs> queues = cases.stream()
                .filter(each -> each.template().pops())
                .map(each -> each.template().jobs(each.bucket()))
                .distinct()
                .toList();
        for (Jobs jobs : queues) {
            jobs.fill(nodes.getFirst().host);
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            boolean hasListeners = random.nextInt(4) == 0
                    || cases.stream().anyMatch(each -> each.template().name().equals("PUBLISH"));
            // A flush notifies of each key that the earlier waves have left, and each pattern reads each notification.
            int patterns = cases.stream().anyMatch(each -> each.template().clears()) ? 10 : 1_000;
            for (Bucket bucket : Bucket.values()) {
                listen(bucket, hasListeners ? patterns : 0);
            }
            for (int number = 0; number < CONNECTIONS; number++) {
                callers.add(new Caller(anyHost(), cases.get(number % cases.size()), random.split()));
            }
            call(threads, title(cases));
        } finally {
            isOver = true;
            threads.shutdown();
            for (AutoCloseable each :
                    Stream.concat(callers.stream(), others.stream()).toList()) {
                each.close();
            }
        }
        List<String> popped =
                callers.stream().flatMap(caller -> caller.popped().stream()).toList();
        for (Jobs jobs : queues) {
            jobs.audit(nodes.getFirst().host, popped).ifPresent(faults::add);
        }
        return faults;
    }

    /** Subscribes to patterns that must read a whole name, and to all messages, and then never reads. */
    private void listen(Bucket bucket, int patterns) throws IOException {
        Client listener = Client.of(anyHost(), bucket);
        others.add(listener);
        listener.require(List.of("CONFIG", "SET", "notify-keyspace-events", patterns > 0 ? "KEA" : ""));
        if (patterns > 0) {
            listener.require(new Template("PSUBSCRIBE", "@ *$n*" + patterns, "")
                    .draw(bucket, random)
                    .getFirst());
            for (int left = patterns - 1; left > 0; left--) {
                listener.reply();
            }
            others.add(Client.of(anyHost(), bucket));
            others.getLast().require(List.of("PSUBSCRIBE", "*"));
        }
    }

    private void call(ExecutorService threads, String title) throws Exception {
        List<Future<CpuTime>> pings = new ArrayList<>();
        for (SmallNode node : nodes) {
            Client bystander = Client.of(node.host, Bucket.QUORUM);
            others.add(bystander);
            pings.add(threads.submit(() -> worstPing(node, bystander)));
        }
        long startMs = Clock.nowMs();
        var start = new CountDownLatch(callers.size());
        List<Future<List<String>>> answers = callers.stream()
                .map(caller -> threads.submit(() -> {
                    start.countDown();
                    start.await();
                    return caller.callInCrowd();
                }))
                .toList();
        for (int at = 0; at < callers.size(); at++) {
            for (String error : answers.get(at).get(60, TimeUnit.SECONDS)) {
                faults.add(callers.get(at).sent + ": " + error.replaceAll("shard \\d+", "a shard"));
            }
        }
        isOver = true;
        CpuTime worst = CpuTime.NONE;
        for (Future<CpuTime> ping : pings) {
            worst = worst.max(ping.get());
        }
        if (worst.loopsMs() >= MAX_PING_CPU_MS || worst.collectorMs() >= MAX_PING_COLLECTOR_MS) {
            faults.add(title + ": a PING waited for " + worst);
        }
        long refused = callers.stream().filter(Caller::isRefused).count();
        if (refused == callers.size()
                && callers.stream().map(caller -> caller.sent).distinct().count() >= MIN_MIXED_CASES) {
            faults.add(title + ": every connection was refused");
        }
        System.out.printf(
                "stress: %tT, %5d ms, PING %s, %3d refused, %d faults: %s%n",
                Clock.wallMs(), Clock.nowMs() - startMs, worst, refused, faults.size(), title);
        for (Caller caller : callers) {
            try {
                caller.ping();
            } catch (IOException silent) {
                faults.add(caller.sent + ": its connection no longer answers: " + silent);
                return;
            }
        }
    }

    private CpuTime worstPing(SmallNode node, Client bystander) throws IOException {
        CpuTime worst = CpuTime.NONE;
        while (!isOver) {
            worst = worst.max(node.ping(bystander));
        }
        return worst;
    }

    private String anyHost() {
        return nodes.get(random.nextInt(nodes.size())).host;
    }
}
