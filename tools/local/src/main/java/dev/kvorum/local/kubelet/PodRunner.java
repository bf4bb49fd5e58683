package dev.kvorum.local.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.kubelet.Probes.Health;
import dev.kvorum.local.objects.Agent;
import dev.kvorum.local.objects.ApiProblem;
import dev.kvorum.local.objects.DeleteOptions;
import dev.kvorum.local.objects.Meta;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one pod on a thread of its own: starts its container, probes it, restarts it and finally ends it. {@link #end}
 * and {@link #abandon} may be called from any thread.
 */
final class PodRunner {

    /** Why the pod ends, which decides how its process is ended. */
    private enum Ending {
        /**
         * The pod was deleted. It gets its preStop hook, SIGTERM, the grace period and SIGKILL, and then the pod object
         * is removed.
         */
        DELETED,
        /**
         * The whole local cluster stops. The process gets SIGTERM, the grace period and SIGKILL, and the pod object
         * stays.
         */
        STOPPED,
        /** The pod object is already gone, so the process gets SIGKILL at once. */
        ABANDONED
    }

    private static final Duration TICK = Duration.ofMillis(100);
    private static final int TICKS_BETWEEN_REFRESHES = 10;
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(300);

    private final Agent agent;
    private final ContainerStart starts;
    private final PodStatus status;
    private final ObjectNode pod;
    private final CompletableFuture<Ending> ending = new CompletableFuture<>();
    private final Thread thread;
    private volatile @Nullable Process running;

    PodRunner(Agent agent, ContainerStart starts, ObjectNode pod) {
        this.agent = agent;
        this.starts = starts;
        this.status = new PodStatus(agent);
        this.pod = pod;
        this.thread = Thread.ofVirtual().name("pod " + Meta.name(pod)).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    String podName() {
        return Meta.place(pod);
    }

    boolean isOver() {
        return !thread.isAlive();
    }

    void end() {
        ending.complete(Ending.DELETED);
    }

    void stop() {
        ending.complete(Ending.STOPPED);
    }

    /** Kills the pod's process at once, even if its grace period has begun. */
    void abandon() {
        ending.complete(Ending.ABANDONED);
        Process process = running;
        if (process != null) {
            process.destroyForcibly();
        }
    }

    boolean awaitOver(Duration timeout) throws InterruptedException {
        return thread.join(timeout);
    }

    private void run() {
        try {
            Backoff backoff = new Backoff();
            while (!ending.isDone()) {
                Instant started = agent.now();
                runOnce();
                Duration pause = backoff.after(Duration.between(started, agent.now()));
                if (!ending.isDone()) {
                    String words = "back-off " + pause.toSeconds() + "s restarting failed container";
                    status.waiting(pod, "CrashLoopBackOff", words);
                    await(pause);
                }
            }
            if (ending.join() == Ending.DELETED) {
                takeAway();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            System.getLogger(PodRunner.class.getName()).log(System.Logger.Level.ERROR, podName() + " failed", e);
        }
    }

    private void runOnce() throws InterruptedException {
        Process process = startWhenPossible();
        if (process == null) {
            return;
        }
        Instant started = agent.now();
        running = process;
        try {
            watch(process, started);
            if (process.isAlive()) {
                end(process);
            }
        } finally {
            process.destroyForcibly();
        }
        int exitCode = process.waitFor();
        status.ended(pod, exitCode, started, starts.lastWords(pod));
    }

    /** Tries until the container starts. Returns null if the pod has to end before that. */
    private @Nullable Process startWhenPossible() throws InterruptedException {
        String said = "";
        while (!ending.isDone()) {
            String reason = "CreateContainerConfigError";
            String message;
            try {
                if (!isCordoned()) {
                    return starts.start(pod);
                }
                reason = "NodeCordoned";
                message = "kubectl uncordon " + Json.text(pod, "spec", "nodeName") + " lets it start";
            } catch (CannotStartException | IOException e) {
                message = String.valueOf(e.getMessage());
            }
            if (!message.equals(said)) {
                status.waiting(pod, reason, message);
                said = message;
            }
            await(BETWEEN_TRIES);
        }
        return null;
    }

    private boolean isCordoned() {
        return agent.find("nodes", "", Json.text(pod, "spec", "nodeName"))
                .filter(node -> node.at("/spec/unschedulable").asBoolean())
                .isPresent();
    }

    /**
     * Probes the running container. Returns when its process has exited, when the container must be restarted, or when
     * the pod has to end.
     */
    private void watch(Process process, Instant started) throws InterruptedException {
        JsonNode container = pod.at("/spec/containers/0");
        Probes probes = new Probes(container, starts.address(pod), started);
        Health known = Health.STARTING;
        status.running(pod, process.toHandle(), started, known);
        agent.reportNormal(pod, "Started", "Started container " + Json.text(container, "name"));
        for (int tick = 1; process.isAlive() && !ending.isDone(); tick++) {
            if (tick % TICKS_BETWEEN_REFRESHES == 0) {
                starts.refreshSecrets(pod);
            }
            Health health = probes.tick(agent.now());
            if (health == Health.FAILED) {
                agent.reportWarning(pod, "Unhealthy", probes.failure());
                agent.reportNormal(pod, "Killing", "Container failed its probe, will be restarted");
                terminate(process, graceSeconds());
                return;
            }
            if (health != known && process.isAlive()) {
                known = health;
                status.running(pod, process.toHandle(), started, known);
            }
            await(process.isAlive() ? TICK : Duration.ZERO);
        }
    }

    private void end(Process process) throws InterruptedException {
        switch (ending.join()) {
            case DELETED -> {
                agent.reportNormal(pod, "Killing", "Stopping container");
                Instant deadline = agent.now().plusSeconds(graceSeconds());
                int pause = pod.at("/spec/containers/0/lifecycle/preStop/sleep/seconds")
                        .asInt();
                process.waitFor(Math.min(pause, graceSeconds()), TimeUnit.SECONDS);
                long left = Math.max(1, Duration.between(agent.now(), deadline).toSeconds());
                terminate(process, left);
            }
            case STOPPED -> terminate(process, graceSeconds());
            case ABANDONED -> process.destroyForcibly();
        }
    }

    private static void terminate(Process process, long graceSeconds) throws InterruptedException {
        process.destroy();
        if (!process.waitFor(graceSeconds, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }

    /**
     * Seconds between SIGTERM and SIGKILL: the grace period of the request that deleted the pod, or else the one in the
     * pod's spec.
     */
    private long graceSeconds() {
        ObjectNode now = agent.find("pods", Meta.namespace(pod), Meta.name(pod)).orElse(pod);
        JsonNode asked = now.at("/metadata/deletionGracePeriodSeconds");
        return asked.isNumber()
                ? asked.asLong()
                : now.at("/spec/terminationGracePeriodSeconds").asLong(30);
    }

    private void takeAway() {
        try {
            agent.delete("pods", pod, DeleteOptions.now(Meta.uid(pod)));
        } catch (ApiProblem problem) {
            boolean isGone = problem.code() == 404 || problem.code() == 409;
            if (!isGone) {
                throw problem;
            }
        }
    }

    private void await(Duration pause) throws InterruptedException {
        try {
            ending.get(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // This method is a sleep that a request to stop the pod cuts short. A timeout means that no such request
            // came, so it is not an error.
            return;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}
