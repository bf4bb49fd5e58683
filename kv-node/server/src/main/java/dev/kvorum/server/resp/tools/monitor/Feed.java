package dev.kvorum.server.resp.tools.monitor;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.resp.wire.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Fetches the lines for one user's monitors on this node, for as long as there are any. A node sends lines only when it
 * is asked, so no flood of commands can fill a link.
 */
final class Feed {

    private static final int PAUSE_MS = 50;

    /** Monitors with equal values get the same lines. */
    record Source(String user, Scope scope) {}

    private final long id = ThreadLocalRandom.current().nextLong();
    private final Source source;
    private final Inquiries inquiries;
    private final Taps taps;
    private final Runnable ended;
    private final List<Monitor> monitors = new ArrayList<>();
    private final Map<NodeId, Long> seenByNode = new HashMap<>();
    private long seenHere;

    Feed(Source source, Inquiries inquiries, Taps taps, Runnable ended) {
        this.source = source;
        this.inquiries = inquiries;
        this.taps = taps;
        this.ended = ended;
        inquiries.execute(this::fetch);
    }

    void add(Monitor monitor) {
        monitors.add(monitor);
    }

    int size() {
        return monitors.size();
    }

    private void fetch() {
        monitors.removeIf(Monitor::hasStopped);
        if (monitors.isEmpty()) {
            end();
            return;
        }
        List<Monitor> served = List.copyOf(monitors);
        List<NodeId> others = inquiries.others(source.scope);
        try {
            Taps.Lines own = taps.take(id, source.user, others.size() + 1);
            inquiries
                    .ask(
                            others,
                            Topic.MONITORED_COMMANDS,
                            out -> out.putLong(id).putText(source.user).putVar(others.size() + 1))
                    .onComplete(answers -> {
                        inquiries.after(PAUSE_MS, this::fetch);
                        deliver(served, own, answers.succeeded() ? answers.result() : Map.of());
                    });
        } catch (Refusal refusal) {
            served.forEach(monitor -> monitor.refuse(refusal.line()));
            end();
        }
    }

    private void deliver(List<Monitor> served, Taps.Lines own, Map<NodeId, WireReader> answers) {
        List<String> lines = new ArrayList<>(own.lines());
        long seen = own.seen() - seenHere;
        seenHere = own.seen();
        for (var answer : answers.entrySet()) {
            Taps.Lines theirs = Taps.Lines.read(answer.getValue());
            long before = seenByNode.getOrDefault(answer.getKey(), 0L);
            seenByNode.put(answer.getKey(), theirs.seen());
            // A tap that has ended meanwhile counts from 0 again.
            seen += Math.max(theirs.lines().size(), theirs.seen() - before);
            lines.addAll(theirs.lines());
        }
        lines.sort(MonitorLine.BY_TIME);
        long dropped = Math.max(0, seen - lines.size());
        served.forEach(monitor -> monitor.show(lines, dropped));
    }

    private void end() {
        taps.close(id);
        ended.run();
    }
}
