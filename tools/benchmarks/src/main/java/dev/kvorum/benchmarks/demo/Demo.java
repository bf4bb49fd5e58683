package dev.kvorum.benchmarks.demo;

import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.StallDetector;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import picocli.CommandLine.Command;

/** Runs {@code ./kvorum demo}. It only sends load and kills a process; the operator does all else. */
@Command(name = "demo", hidden = true)
public final class Demo implements Callable<Integer> {

    private static final Duration TIME_TO_LOOK = Duration.ofSeconds(10);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
    private static final int CALM_PER_SECOND = 40;
    private static final int RUSH_PER_SECOND = 240;

    private final long begunNs = System.nanoTime();
    private final Visitors visitors = new Visitors();
    private String decision = "";

    @Override
    public Integer call() throws IOException {
        Tour tour = new Tour(Path.of(System.getProperty("kvorum.home", "")).toAbsolutePath());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(tour)));
        List<Tour.Node> first = begin(tour);
        boolean isComplete = true;
        try {
            play(tour, first);
        } catch (TimeoutException late) {
            say("Timed out waiting for " + late.getMessage() + ": the cluster made no progress for "
                    + StallDetector.MAX_STALL.toSeconds() + " s. Is this computer busy?");
            isComplete = false;
        }
        Visitors.Tally tally = visitors.leave(first.getFirst().door());
        System.out.println("\n" + tally.text() + "\n");
        return isComplete && tally.isClean() ? 0 : 1;
    }

    private List<Tour.Node> begin(Tour tour) throws IOException {
        say("Starting a separate cluster for the demo, with three nodes in three zones.");
        tour.create();
        List<Tour.Node> first = tour.readyNodes();
        // Keys that a killed demo has left behind would hide lost writes.
        if (Visitors.haveBeenAt(first.getFirst().door())) {
            tour.delete();
            tour.create();
            first = tour.readyNodes();
        }
        visitors.fill(first.getFirst().door());
        say("Watch it in the console: " + tour.openConsole());
        return first;
    }

    private void play(Tour tour, List<Tour.Node> first) throws TimeoutException {
        say("Clients send " + CALM_PER_SECOND + " requests per second, half of them writes.");
        visitors.send(first, CALM_PER_SECOND);
        Pause.of(TIME_TO_LOOK);
        say("The load rises to " + RUSH_PER_SECOND + " requests per second.");
        visitors.send(first, RUSH_PER_SECOND);
        await(tour, "six nodes", status -> restsAt(status, 6));
        say("The cluster has scaled out to six nodes.");
        List<Tour.Node> all = tour.readyNodes();
        visitors.send(all, RUSH_PER_SECOND);
        Pause.of(TIME_TO_LOOK);
        kill(tour, all.getLast());
        say("The load falls to " + CALM_PER_SECOND + " requests per second.");
        visitors.send(first, CALM_PER_SECOND);
        await(tour, "three nodes", status -> restsAt(status, 3));
        say("The cluster has scaled in to three nodes.");
    }

    private void kill(Tour tour, Tour.Node victim) throws TimeoutException {
        say("Killing " + victim.name() + " with SIGKILL.");
        ProcessHandle.of(victim.pid()).orElseThrow().destroyForcibly();
        Pause.of(TIME_TO_LOOK);
        await(tour, victim.name(), status -> restsAt(status, 6) && isBack(tour, victim));
        say(victim.name() + " has restarted and is ready.");
    }

    private static boolean isBack(Tour tour, Tour.Node victim) {
        return tour.readyNodes().stream().anyMatch(node -> node.name().equals(victim.name()) && !node.equals(victim));
    }

    /** Also tells what the autoscaler has decided since the last look. */
    private boolean restsAt(JsonObject status, int nodes) {
        JsonObject autoscaler = status.getJsonObject("autoscaler", new JsonObject());
        String reason = autoscaler.getString("reason", decision);
        if (!reason.equals(decision)) {
            decision = reason;
            say("  The autoscaler wants " + autoscaler.getInteger("targetReplicas") + " nodes. " + reason);
        }
        return status.getString("phase", "").equals("Ready")
                && status.getInteger("replicas", 0) == nodes
                && status.getInteger("readyReplicas", 0) == nodes;
    }

    private void await(Tour tour, String what, Predicate<JsonObject> isThere) throws TimeoutException {
        var progress = new StallDetector(System::nanoTime);
        for (JsonObject status = tour.status(); !isThere.test(status); status = tour.status()) {
            noteState(progress, status);
            if (progress.hasStalled()) {
                throw new TimeoutException(what);
            }
            Pause.of(BETWEEN_LOOKS);
        }
    }

    private static void noteState(StallDetector progress, JsonObject status) {
        progress.note("nodes " + status.getValue("readyReplicas") + "/" + status.getValue("replicas"));
        progress.note("moves " + status.getJsonObject("ring", JsonObject.of()).getValue("movesRemaining"));
        for (Object item : status.getJsonArray("conditions", JsonArray.of())) {
            JsonObject condition = (JsonObject) item;
            progress.note("condition " + condition.getString("type") + " " + condition.getString("reason"));
        }
    }

    private void end(Tour tour) {
        visitors.stop();
        try {
            tour.end();
            say("Deleted the demo cluster.");
        } catch (IllegalStateException failed) {
            say("Could not delete the demo cluster: " + failed.getMessage());
        }
    }

    private void say(String text) {
        Duration time = elapsed();
        System.out.printf(Locale.ROOT, "%d:%02d  %s%n", time.toMinutes(), time.toSecondsPart(), text);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begunNs);
    }
}
