package dev.kvorum.operator.observe;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.NodeContainer;
import dev.kvorum.operator.desired.Topology.Place;
import dev.kvorum.operator.node.NodeReport;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One pod of a KVCluster, with the state of its node.
 *
 * @param made when the pod was created; null from a server that does not say
 * @param revision of the StatefulSet's template from which the pod was made
 * @param address IP address; null before the pod has one
 * @param host the Kubernetes node on which the pod runs; null before it is scheduled
 * @param ready whether Services send clients to the pod: it passes the readiness probe, and is not being deleted
 * @param readinessSince when the pod last became ready or unready
 * @param life state of the container in which the store runs, whatever the pod's other containers do
 * @param unscheduled the scheduler's message while it finds no host for the pod
 * @param unscheduledSince when the scheduler first said so
 * @param waiting the kubelet's message why the store's container does not run or, if it runs, why another container of
 *     the pod is not ready
 * @param containerId differs for each start of the store's container; empty before the first
 * @param cordonedHost the host on which the node last ran, if that is cordoned and the pod finds no other
 */
public record PodSeen(
        String name,
        Place place,
        String uid,
        @Nullable Instant made,
        @Nullable String revision,
        @Nullable String address,
        @Nullable String host,
        boolean ready,
        @Nullable Instant readinessSince,
        Life life,
        boolean terminating,
        @Nullable String unscheduled,
        @Nullable Instant unscheduledSince,
        @Nullable String waiting,
        String containerId,
        boolean isHostDown,
        @Nullable String cordonedHost,
        NodeAnswer answer) {

    private static final int MAX_WORDS = 200;
    private static final String BEING_CREATED = "is being created";
    private static final List<String> ON_ITS_WAY = List.of("ContainerCreating", "PodInitializing");
    private static final Pattern JAVA_OPTIONS = Pattern.compile("(?m)^(?:NOTE: )?Picked up (\\w+): ");
    private static final Pattern JAVA_FAILED = Pattern.compile(
            "(?m)^Error(: Could not create the Java|: A fatal exception| occurred during initialization)");

    /** State of the container in which the store runs. */
    public enum Life {
        /** The store's container has not run yet, but neither the scheduler nor the kubelet reports an obstacle. */
        AWAITED,
        /** The container never ran, and the scheduler or the kubelet says that it cannot. */
        STUCK,
        RUNS,
        /** The container ran before and does not run now. */
        ENDED
    }

    /** {@code cordonedHost} is asked only if the scheduler mentions cordoned hosts. */
    static PodSeen of(Pod pod, Place place, NodeAnswer answer, Supplier<Optional<String>> cordonedHost) {
        Optional<PodCondition> scheduled =
                condition(pod, "PodScheduled").filter(seen -> "False".equals(seen.getStatus()));
        Optional<ContainerStatus> container = container(pod);
        Optional<String> unscheduled =
                scheduled.map(PodCondition::getMessage).map(words -> words.replaceFirst("[.,]? preemption: .*", ""));
        return new PodSeen(
                pod.getMetadata().getName(),
                place,
                pod.getMetadata().getUid(),
                instant(pod.getMetadata().getCreationTimestamp()),
                pod.getMetadata().getLabels().get("controller-revision-hash"),
                pod.getStatus() == null ? null : pod.getStatus().getPodIP(),
                pod.getSpec() == null ? null : pod.getSpec().getNodeName(),
                isReady(pod) && pod.getMetadata().getDeletionTimestamp() == null,
                readinessSince(pod),
                life(container, scheduled.isPresent()),
                pod.getMetadata().getDeletionTimestamp() != null,
                unscheduled.orElse(null),
                scheduled.map(PodSeen::since).orElse(null),
                container.map(PodSeen::waiting).or(() -> missingBeside(pod)).orElse(null),
                container.map(ContainerStatus::getContainerID).orElse(""),
                isHostDown(pod),
                unscheduled
                        .filter(words -> words.contains("unschedulable"))
                        .flatMap(_ -> cordonedHost.get())
                        .orElse(null),
                answer);
    }

    /**
     * When a kubelet falls silent, the node controller sets its pods' condition Ready to False, and leaves
     * ContainersReady as it was. A kubelet itself does that only for a readiness gate.
     */
    private static boolean isHostDown(Pod pod) {
        return condition(pod, "ContainersReady")
                .filter(seen -> "True".equals(seen.getStatus()))
                .flatMap(_ -> condition(pod, "Ready"))
                .filter(seen -> "False".equals(seen.getStatus()) && !"ReadinessGatesNotReady".equals(seen.getReason()))
                .isPresent();
    }

    /** Whether Services may still send new clients here. A kubelet's wrong clock shortens the delay, or doubles it. */
    public boolean getsClients(Instant now) {
        return ready
                || (readinessSince != null
                        && Duration.between(readinessSince, now).abs().compareTo(NodeContainer.ROUTING_DELAY) < 0);
    }

    public boolean running() {
        return life == Life.RUNS;
    }

    /**
     * Whether waiting for this pod is useless, because its node's container cannot start or exits after each start. The
     * operator may delete such a pod to apply a new pod template.
     */
    public boolean isBroken() {
        return unscheduled == null
                && waiting != null
                && !waiting.equals(BEING_CREATED)
                && (life == Life.STUCK || life == Life.ENDED);
    }

    /**
     * Why the node does not serve, for the status of the KVCluster: the message of the scheduler, else of the kubelet,
     * else of the node itself. Long messages are cut.
     */
    public String trouble() {
        String words = words();
        return words.length() <= MAX_WORDS ? words : words.substring(0, MAX_WORDS) + "...";
    }

    /** Why the node has stepped back; empty if it has not. */
    public Optional<String> slowness() {
        return answer.heard().map(NodeReport::slow);
    }

    private String words() {
        if (isHostDown) {
            return "is down: its host is not ready";
        }
        if (cordonedHost != null) {
            return "cannot start: its host is cordoned";
        }
        if (terminating) {
            return "is stopping";
        }
        if (unscheduled != null) {
            return "cannot be scheduled: " + unscheduled;
        }
        if (waiting != null) {
            return waiting;
        }
        return switch (answer) {
            case NodeAnswer.NotAsked _ -> "has not been polled yet";
            case NodeAnswer.Silent(String why) -> why;
            case NodeAnswer.Answered answered -> words(answered.report());
        };
    }

    private String words(NodeReport report) {
        if (report.reason() != null) {
            return report.reason();
        }
        if (report.state() != NodeReport.State.READY) {
            return "is " + report.state().name().toLowerCase(Locale.ROOT);
        }
        return ready
                ? "is ready, but is not a cluster member yet"
                : "has started, but its pod does not pass the readiness probe yet";
    }

    private static boolean isReady(Pod pod) {
        return condition(pod, "Ready")
                .filter(seen -> "True".equals(seen.getStatus()))
                .isPresent();
    }

    /** Services drop a pod as soon as it is deleted, whatever its condition says. */
    private static @Nullable Instant readinessSince(Pod pod) {
        Instant deadline = instant(pod.getMetadata().getDeletionTimestamp());
        if (deadline != null && isReady(pod)) {
            Long graceSeconds = pod.getMetadata().getDeletionGracePeriodSeconds();
            return graceSeconds == null ? deadline : deadline.minusSeconds(graceSeconds);
        }
        return condition(pod, "Ready").map(PodSeen::since).orElse(null);
    }

    private static @Nullable Instant since(PodCondition condition) {
        return instant(condition.getLastTransitionTime());
    }

    private static @Nullable Instant instant(@Nullable String text) {
        return text == null ? null : Instant.parse(text);
    }

    /**
     * Status of the container in which the store runs. It is looked up by name, because a service mesh or an agent may
     * have added containers to the pod.
     */
    private static Optional<ContainerStatus> container(Pod pod) {
        return containers(pod)
                .filter(status -> ClusterRef.CONTAINER.equals(status.getName()))
                .findFirst();
    }

    private static Stream<ContainerStatus> containers(Pod pod) {
        return pod.getStatus() == null
                ? Stream.empty()
                : pod.getStatus().getContainerStatuses().stream().filter(status -> status.getState() != null);
    }

    private static Life life(Optional<ContainerStatus> container, boolean isUnscheduled) {
        if (container.isEmpty()) {
            return isUnscheduled ? Life.STUCK : Life.AWAITED;
        }
        ContainerStatus status = container.get();
        if (status.getState().getRunning() != null) {
            return Life.RUNS;
        }
        if (hasEnded(status)) {
            return Life.ENDED;
        }
        ContainerStateWaiting waiting = status.getState().getWaiting();
        return waiting == null || waiting.getReason() == null || ON_ITS_WAY.contains(waiting.getReason())
                ? Life.AWAITED
                : Life.STUCK;
    }

    private static boolean hasEnded(ContainerStatus status) {
        return status.getState().getTerminated() != null
                || (status.getLastState() != null && status.getLastState().getTerminated() != null)
                || (status.getRestartCount() != null && status.getRestartCount() > 0);
    }

    /**
     * Why another container of the pod, such as that of a service mesh, is not ready. Kubernetes calls a pod ready only
     * if all its containers are.
     */
    private static Optional<String> missingBeside(Pod pod) {
        return containers(pod)
                .filter(status -> !ClusterRef.CONTAINER.equals(status.getName()))
                .flatMap(status -> Stream.ofNullable(waiting(status))
                        .map(why -> "lacks its container " + status.getName() + ", which " + why))
                .findFirst();
    }

    private static Optional<PodCondition> condition(Pod pod, String type) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> type.equals(condition.getType()))
                        .findFirst();
    }

    /**
     * The reason that the kubelet gives while a container waits to be started. Back-off times and the number of
     * attempts are removed from it. They change every few seconds, and each change would be written to the status of
     * the KVCluster.
     */
    private static @Nullable String waiting(ContainerStatus status) {
        ContainerState state = status.getState();
        if (state.getWaiting() == null) {
            return null;
        }
        String reason = String.valueOf(state.getWaiting().getReason());
        return switch (reason) {
            case "ErrImagePull", "ImagePullBackOff" -> "cannot pull image " + status.getImage();
            case "CrashLoopBackOff" -> "crashes right after starting" + lastWords(status);
            case "ContainerCreating", "PodInitializing" -> BEING_CREATED;
            default ->
                state.getWaiting().getMessage() == null
                        ? reason
                        : reason + ": " + state.getWaiting().getMessage();
        };
    }

    private static String lastWords(ContainerStatus status) {
        ContainerStateTerminated end =
                status.getLastState() == null ? null : status.getLastState().getTerminated();
        if (end == null) {
            return "";
        }
        String log = Objects.requireNonNullElse(end.getMessage(), "");
        return " with exit code " + end.getExitCode() + refusedOptions(log) + lastLine(log);
    }

    /** Names the variables from which Java took options, if it did not start. Its own error often names no option. */
    private static String refusedOptions(String log) {
        String variables = JAVA_OPTIONS
                .matcher(log)
                .results()
                .map(notice -> notice.group(1))
                .collect(Collectors.joining(" and "));
        return variables.isEmpty() || !JAVA_FAILED.matcher(log).find()
                ? ""
                : ": Java does not start, check " + variables;
    }

    /**
     * The last line that a failed container wrote, in which a node says why it exited. Kubernetes keeps up to 80 lines
     * of output. Lines that begin with a timestamp are skipped, because they would change the KVCluster's status at
     * each restart. So are the lines that Java prints around the cause when it does not start.
     */
    private static String lastLine(String log) {
        return log.lines()
                .filter(line -> !line.isBlank() && !line.matches("\\d{4}-\\d\\d-\\d\\dT.*"))
                .filter(line -> !JAVA_OPTIONS.matcher(line).find()
                        && !JAVA_FAILED.matcher(line).find())
                .reduce("", (earlier, later) -> ": " + later.strip());
    }
}
