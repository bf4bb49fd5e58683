package dev.kvorum.operator.fake;

import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.fake.Ground.Beside;
import dev.kvorum.operator.fake.Ground.PodFault;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fakes the StatefulSet controller, the scheduler and the kubelets, as far as a KVCluster needs them. */
final class Controllers {

    private static final ContainerState RUNNING =
            new ContainerStateBuilder().withNewRunning().endRunning().build();
    private static final ContainerStatus NO_IMAGE = container("kv-node", waiting("ErrImagePull"));
    private static final ContainerStatus ENDED = new ContainerStatusBuilder(
                    container("kv-node", waiting("CrashLoopBackOff")))
            .withRestartCount(1)
            .withNewLastState()
            .withNewTerminated()
            .withExitCode(2)
            .withMessage("a warning\nkv-node: colour is no setting of a node\n2026-01-01T00:00:00Z INFO  a line\n")
            .endTerminated()
            .endLastState()
            .build();

    private static final PodStatus PENDING = unscheduled("0/3 nodes are available", "2026-01-01T00:00:00Z");

    private final FakeCluster api;
    private final FakeNodes nodes;
    private final Map<String, String> addresses = new TreeMap<>();
    private final Set<String> broken = new HashSet<>();
    private final Set<String> ended = new HashSet<>();
    private final Set<String> hostless = new HashSet<>();
    private final Set<String> pending = new HashSet<>();
    private final Map<String, ContainerState> beside = new TreeMap<>();
    private Optional<String> refusal = Optional.empty();
    private final IdentityHashMap<StatefulSet, String> revisions = new IdentityHashMap<>();
    private final Set<String> sound = new HashSet<>();
    private @Nullable PodFault fault;
    private int told;

    Controllers(FakeCluster api, FakeNodes nodes) {
        this.api = api;
        this.nodes = nodes;
    }

    /** Pods made from this image never run. */
    void breakImage(String image) {
        broken.add(image);
    }

    /** Makes the creation of every pod fail from now on with this message, as an exhausted quota would. */
    void refusePods(String why) {
        refusal = Optional.of(why);
    }

    void failOtherPods(PodFault how) {
        fault = how;
        api.shared(Pod.class).map(Controllers::nameAndRevision).forEach(sound::add);
    }

    private boolean fails(Pod pod, PodFault how) {
        return fault == how && !sound.contains(nameAndRevision(pod));
    }

    private static String nameAndRevision(Pod pod) {
        return pod.getMetadata().getName() + " " + pod.getMetadata().getLabels().get("controller-revision-hash");
    }

    void allowPods() {
        fault = null;
        sound.clear();
        refusal = Optional.empty();
    }

    /** Adds a sidecar container to each pod from now on, as a service mesh would. */
    void putBeside(String container, Beside state) {
        beside.put(
                container,
                switch (state) {
                    case RUNS -> RUNNING;
                    case FAILS -> waiting("CrashLoopBackOff");
                });
    }

    /** Makes the node in this pod exit, and keeps its container in a crash loop until {@link #start} is called. */
    void end(String pod) {
        ended.add(pod);
        nodes.stop(address(pod));
    }

    /** Takes the host of this pod away. Its node is down, and no kubelet confirms the end of the pod. */
    void loseHost(String pod) {
        hostless.add(pod);
        end(pod);
    }

    void keepPending(String pod) {
        pending.add(pod);
    }

    private void delete(String pod) {
        if (hostless.contains(pod)) {
            api.edit(Pod.class, pod, live -> live.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z"));
        } else {
            api.delete(Pod.class, pod);
        }
    }

    void start(String pod) {
        ended.remove(pod);
        pending.remove(pod);
        nodes.resume(address(pod));
    }

    String address(String pod) {
        return addresses.computeIfAbsent(pod, name -> "10.0.0." + (addresses.size() + 1));
    }

    /** Lets a deleted claim go once no pod uses it. With a new volume, the next pod runs on another host. */
    private void release(PersistentVolumeClaim claim) {
        String pod = claim.getMetadata().getName().substring("data-".length());
        if (claim.isMarkedForDeletion() && claim.hasFinalizer(FakeHosts.IN_USE) && !api.has(Pod.class, pod)) {
            api.delete(PersistentVolumeClaim.class, claim.getMetadata().getName());
            hostless.remove(pod);
            start(pod);
        }
    }

    void step() {
        api.shared(PersistentVolumeClaim.class).forEach(this::release);
        api.shared(StatefulSet.class)
                .map(set -> set.getMetadata().getName())
                .filter(api::isOrphaning)
                .forEach(set -> api.delete(StatefulSet.class, set));
        api.shared(StatefulSet.class).forEach(this::runStatefulSet);
        api.volumes.step();
        api.shared(Pod.class).forEach(this::schedule);
        api.shared(Pod.class)
                .filter(pod -> !api.has(StatefulSet.class, owner(pod)) && !api.isOrphaning(owner(pod)))
                .forEach(pod -> delete(pod.getMetadata().getName()));
    }

    private static String owner(Pod pod) {
        String name = pod.getMetadata().getName();
        return name.substring(0, name.lastIndexOf('-'));
    }

    private void runStatefulSet(StatefulSet set) {
        String name = set.getMetadata().getName();
        String revision = revisions.computeIfAbsent(
                set,
                _ -> name + "-"
                        + Integer.toHexString(Serialization.asJson(set.getSpec().getTemplate())
                                .hashCode()));
        StatefulSetStatus status = new StatefulSetStatusBuilder()
                .withUpdateRevision(revision)
                .withObservedGeneration(set.getMetadata().getGeneration())
                .build();
        if (!status.equals(set.getStatus())) {
            api.edit(StatefulSet.class, name, live -> live.setStatus(status));
        }
        for (int ordinal = 0; ordinal < set.getSpec().getReplicas(); ordinal++) {
            makeMissing(set, name + "-" + ordinal, revision);
        }
        for (int ordinal = set.getSpec().getReplicas(); api.has(Pod.class, name + "-" + ordinal); ordinal++) {
            delete(name + "-" + ordinal);
        }
    }

    private void makeMissing(StatefulSet set, String pod, String revision) {
        if (!api.has(PersistentVolumeClaim.class, "data-" + pod)) {
            api.put(claim(set, pod));
        }
        if (api.has(Pod.class, pod)) {
            return;
        }
        String what =
                "create Pod " + pod + " in StatefulSet " + set.getMetadata().getName();
        Pod made = pod(set, pod, revision);
        if (refusal.isPresent() || fails(made, PodFault.DENIED)) {
            report(set, "FailedCreate", what + " failed error: " + refusal.orElse("forbidden"));
        } else {
            api.put(made);
            nodes.restart(api.uid(PersistentVolumeClaim.class, "data-" + pod));
            report(set, "SuccessfulCreate", what + " successful");
        }
    }

    /** Records an Event about the StatefulSet. A repeated event only raises its count. */
    private void report(StatefulSet set, String reason, String message) {
        String name = set.getMetadata().getName() + "." + reason;
        if (!api.has(Event.class, name)) {
            api.put(new EventBuilder()
                    .withNewMetadata()
                    .withNamespace(set.getMetadata().getNamespace())
                    .withName(name)
                    .endMetadata()
                    .withNewInvolvedObject()
                    .withUid(set.getMetadata().getUid())
                    .endInvolvedObject()
                    .withType("Normal")
                    .withReason(reason)
                    .withMessage(message)
                    .withLastTimestamp("2026-01-01T00:00:%02dZ".formatted(told++))
                    .build());
        }
    }

    private static PersistentVolumeClaim claim(StatefulSet set, String pod) {
        return new PersistentVolumeClaimBuilder(
                        set.getSpec().getVolumeClaimTemplates().getFirst())
                .editMetadata()
                .withNamespace(set.getMetadata().getNamespace())
                .withName("data-" + pod)
                .endMetadata()
                .build();
    }

    private static Pod pod(StatefulSet set, String name, String revision) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(set.getMetadata().getNamespace())
                .withName(name)
                .withLabels(set.getSpec().getTemplate().getMetadata().getLabels())
                .addToLabels("controller-revision-hash", revision)
                .endMetadata()
                .withSpec(set.getSpec().getTemplate().getSpec())
                .build();
    }

    private void schedule(Pod pod) {
        String name = pod.getMetadata().getName();
        if (pending.contains(name) || fails(pod, PodFault.PENDING) || api.volumes.cannotProvision("data-" + name)) {
            api.edit(Pod.class, name, live -> live.setStatus(PENDING));
        } else if (fails(pod, PodFault.CRASH)) {
            api.edit(Pod.class, name, live -> live.setStatus(status(ENDED, null, false)));
        } else {
            runPod(pod);
        }
    }

    private void runPod(Pod pod) {
        String name = pod.getMetadata().getName();
        String address = address(name);
        String image = pod.getSpec().getContainers().getFirst().getImage();
        boolean runs = !broken.contains(image) && !ended.contains(name);
        if (runs) {
            nodes.links.runs(address, image);
            nodes.start(api.uid(PersistentVolumeClaim.class, "data-" + name), name, address);
            nodes.zones.put(name, zone(pod));
            deliverKeys(pod, address);
        }
        boolean ready = runs
                && nodes.isServing(address)
                && !nodes.links.isIsolated(address)
                && beside.values().stream().allMatch(RUNNING::equals);
        ContainerStatus node = runs ? container("kv-node", RUNNING) : ended.contains(name) ? ENDED : NO_IMAGE;
        ContainerStatus told = new ContainerStatusBuilder(node).withImage(image).build();
        PodStatus status = status(told, runs ? address : null, ready);
        if (!status.equals(pod.getStatus())) {
            api.edit(Pod.class, name, live -> live.setStatus(status));
        }
    }

    private static String zone(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getName().equals("KVORUM_ZONE"))
                .map(variable -> variable.getValue())
                .findFirst()
                .orElse("default");
    }

    /** Pods get their keys one after the other, so that a skipped step shows as two nodes that cannot talk. */
    private void deliverKeys(Pod pod, String address) {
        String cluster = String.valueOf(pod.getMetadata().getLabels().get(ClusterRef.CLUSTER));
        nodes.keys.deliver(
                address,
                pod,
                api.shared(Secret.class)
                        .filter(secret -> secret.getMetadata().getName().equals(cluster + "-keys"))
                        .findFirst());
        nodes.keys.requireLinked(api.shared(Pod.class)
                .filter(other -> cluster.equals(other.getMetadata().getLabels().get(ClusterRef.CLUSTER)))
                .flatMap(other -> Stream.ofNullable(other.getStatus()))
                .flatMap(status -> Stream.ofNullable(status.getPodIP()))
                .filter(nodes::isServing)
                .toList());
    }

    /** Builds a pod's status as a kubelet would, with containers sorted by name. A pod without an address never ran. */
    private PodStatus status(ContainerStatus node, @Nullable String address, boolean ready) {
        var containers = new TreeMap<String, ContainerStatus>();
        containers.put("kv-node", node);
        beside.forEach((name, state) -> containers.put(name, container(name, state)));
        return new PodStatusBuilder()
                .withPodIP(address)
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready ? "True" : "False")
                .endCondition()
                .withContainerStatuses(List.copyOf(containers.values()))
                .build();
    }

    private static ContainerStatus container(String name, ContainerState state) {
        return new ContainerStatusBuilder().withName(name).withState(state).build();
    }

    static PodStatus unscheduled(String why, String since) {
        return new PodStatusBuilder()
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withMessage(why)
                .withLastTransitionTime(since)
                .endCondition()
                .build();
    }

    private static ContainerState waiting(String reason) {
        return new ContainerStateBuilder()
                .withWaiting(new ContainerStateWaiting(null, reason))
                .build();
    }
}
