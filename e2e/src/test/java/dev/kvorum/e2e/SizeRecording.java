package dev.kvorum.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Records load, target and nodes of a cluster over time, for {@code ./kvorum sim autoscaler --plot}. */
final class SizeRecording implements AutoCloseable {

    private static final long ROW_NS = 3_000_000_000L;

    private final Path file;
    private final double perSecondOfNode;
    private final List<String> lines = new ArrayList<>();
    private final long begunNs = System.nanoTime();
    private long lastNs = begunNs;
    private long lastServed = -1;
    private int serving;
    private int lastDown;

    /** {@code perSecondOfNode} is the rate of requests that saturates one node. */
    SizeRecording(String name, String title, double perSecondOfNode) {
        this.file = Path.of(System.getProperty("kvorum.home", "."), "target", "autoscaler", name + ".csv")
                .normalize();
        this.perSecondOfNode = perSecondOfNode;
        lines.add(title);
        lines.add("second,demand,served,target,serving,ready,down");
    }

    /**
     * Adds a row, unless the last one is recent.
     *
     * @param served how many requests have succeeded so far
     * @param down how many nodes that hold shards are on a host that is off
     */
    void add(ClusterObjects now, int perSecond, long served, int down) {
        long nowNs = System.nanoTime();
        if (lastServed >= 0 && nowNs - lastNs < ROW_NS) {
            return;
        }
        JsonNode status = now.cluster().path("status");
        int ready = now.readyNodes().size();
        int target = status.at("/autoscaler/targetReplicas")
                .asInt(status.path("replicas").asInt());
        // New nodes count when their moves are over, and leaving ones until theirs begin.
        serving += lastDown - down;
        boolean isMoving = status.at("/ring/movesRemaining").asInt() > 0;
        boolean isDone = now.says("RingStable").startsWith("True")
                || now.says("RingStable").contains("no shard moves to");
        serving = lastServed < 0 || (isDone && !isMoving) ? ready : Math.min(serving, isMoving ? target : ready);
        double rate = lastServed < 0 ? perSecond : (served - lastServed) * 1e9 / (nowNs - lastNs);
        lines.add(String.format(
                Locale.ROOT,
                "%d,%.2f,%.2f,%d,%d,%d,%b",
                (nowNs - begunNs) / 1_000_000_000,
                perSecond / perSecondOfNode,
                rate / perSecondOfNode,
                target,
                serving,
                ready,
                down > 0));
        lastNs = nowNs;
        lastServed = served;
        lastDown = down;
    }

    @Override
    public void close() throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, lines);
        System.out.println("recorded in " + file);
    }
}
