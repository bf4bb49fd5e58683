package dev.kvorum.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.operator.act.Api;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.observe.ClusterView;
import dev.kvorum.operator.observe.host.HostSeen;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fakes a Kubernetes API server with one namespace, including uids, generations and server-side apply. It refuses
 * requests that the ClusterRole in the operator's install manifests does not grant, so tests fail if the operator needs
 * more permissions.
 */
public final class FakeCluster implements Api, ClusterView {

    private static final CommittedRole ROLE = CommittedRole.read();

    private final SortedMap<String, Stored> objects = new TreeMap<>();
    private final Map<String, JsonNode> applied = new TreeMap<>();
    private final List<Class<?>> installed = new ArrayList<>();
    private final List<String> writes = new ArrayList<>();
    private final Map<String, Integer> lives = new TreeMap<>();
    private int reads;
    private boolean hidesHosts;
    private final Set<String> orphaned = new HashSet<>();
    public final FakeVolumes volumes = new FakeVolumes(this);
    private Optional<SortedMap<String, Stored>> cached = Optional.empty();

    /** Changes each object that the operator patches, as a mutating webhook does. */
    public Consumer<ObjectNode> webhook = _ -> {};

    /** Sees each dry run of a pod, and throws to refuse it. */
    public Consumer<Pod> admission = _ -> {};

    // --- the API server's side of the operator's requests

    @Override
    public void create(HasMetadata object) {
        ROLE.check("create", object.getClass(), "");
        if (objects.containsKey(key(object))) {
            throw refused(409, key(object) + " already exists");
        }
        writes.add("create " + key(object));
        put(object);
    }

    @Override
    public HasMetadata applyGently(HasMetadata object) {
        ObjectNode live = liveWithUid(key(object), null);
        if (live != null && !live.at("/metadata/labels").has(ClusterRef.MANAGED_BY)) {
            throw refused(409, key(object) + " has fields of another manager");
        }
        return apply(object);
    }

    @Override
    public HasMetadata applyFirmly(HasMetadata object) {
        return apply(object);
    }

    @Override
    public HasMetadata overwrite(HasMetadata object) {
        ROLE.check("patch", object.getClass(), "");
        String key = key(object);
        writes.add("overwrite " + key);
        ObjectNode live = liveWithUid(key, object.getMetadata().getUid());
        ObjectNode written = ApplyMerge.overwritten(Objects.requireNonNull(live), Stored.jsonOf(object));
        volumes.admit(live, written);
        if (object instanceof PodDisruptionBudget) {
            written.withObject("/spec").remove("maxUnavailable");
        }
        webhook.accept(written);
        replace(key, written);
        return get(object.getClass(), object.getMetadata().getName());
    }

    @Override
    public void remove(HasMetadata object, Preconditions preconditions) {
        ROLE.check("delete", object.getClass(), "");
        writes.add("remove " + key(object));
        if (!objects.containsKey(key(object))) {
            throw refused(404, key(object) + " not found");
        }
        ObjectNode live = Objects.requireNonNull(liveWithUid(key(object), preconditions.getUid()));
        if (object.hasFinalizer("orphan")) {
            orphaned.add(key(object));
        }
        boolean isForced = Long.valueOf(0).equals(object.getMetadata().getDeletionGracePeriodSeconds());
        if (object.hasFinalizer("orphan")
                || (object instanceof PersistentVolumeClaim
                        && !live.at("/metadata/finalizers").isEmpty())) {
            edit(
                    object.getClass(),
                    object.getMetadata().getName(),
                    held -> held.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z"));
        } else if (isForced || !live.path("metadata").has("deletionTimestamp")) {
            drop(key(object));
        }
    }

    /** Evicts a pod. Like a real API server, it refuses while the disruption budget needs the pod. */
    @Override
    public void evict(Pod pod) {
        ROLE.check("create", Pod.class, "/eviction");
        writes.add("evict " + key(pod));
        if (!objects.containsKey(key(pod))) {
            throw refused(404, key(pod) + " not found");
        }
        liveWithUid(key(pod), pod.getMetadata().getUid());
        long healthy = shared(Pod.class).filter(FakeCluster::isReady).count();
        boolean isNeeded = isReady(get(Pod.class, pod.getMetadata().getName()))
                && all(PodDisruptionBudget.class)
                        .anyMatch(budget ->
                                healthy <= budget.getSpec().getMinAvailable().getIntVal());
        if (isNeeded) {
            throw refused(429, "Cannot evict pod as it would violate the pod's disruption budget.");
        }
        drop(key(pod));
    }

    private static boolean isReady(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True"));
    }

    @Override
    public void applyStatus(HasMetadata object) {
        ROLE.check("patch", object.getClass(), "/status");
        writes.add("status");
        ObjectNode live = Objects.requireNonNull(objects.get(key(object))).json();
        replace(key(object), live.deepCopy().set("status", Stored.jsonOf(object).get("status")));
    }

    private HasMetadata apply(HasMetadata object) {
        ROLE.check("patch", object.getClass(), "");
        String key = key(object);
        writes.add("apply " + key);
        ObjectNode live = liveWithUid(key, object.getMetadata().getUid());
        ObjectNode wanted = Stored.jsonOf(object);
        if (live == null) {
            ROLE.check("create", object.getClass(), "");
            ObjectNode created = wanted.deepCopy();
            webhook.accept(created);
            put(new Stored(created).copy(object.getClass()));
        } else {
            ObjectNode merged = ApplyMerge.merged(live, wanted, applied.get(key));
            ApplyMerge.nameTwice(merged).ifPresent(name -> {
                throw refused(422, key + " is invalid: Duplicate value: " + name);
            });
            if (merged.at("/spec").has("minAvailable") && merged.at("/spec").has("maxUnavailable")) {
                throw refused(422, key + " is invalid: minAvailable and maxUnavailable cannot be both set");
            }
            webhook.accept(merged);
            volumes.admit(live, merged);
            replace(key, merged);
        }
        applied.put(key, wanted);
        return get(object.getClass(), object.getMetadata().getName());
    }

    private @Nullable ObjectNode liveWithUid(String key, @Nullable String uid) {
        Stored stored = objects.get(key);
        ObjectNode live = stored == null ? null : stored.json();
        if (uid != null && (live == null || !live.at("/metadata/uid").asText().equals(uid))) {
            throw refused(409, key + " is not the one with uid " + uid);
        }
        return live;
    }

    @Override
    public <T extends HasMetadata> Stream<T> labelled(Class<T> type, ClusterRef cluster) {
        ROLE.check("list", type, "");
        ROLE.check("watch", type, "");
        return ofKind(type, cached.orElse(objects))
                .map(stored -> stored.shared(type))
                .filter(object -> object.getMetadata().getLabels() != null
                        && cluster.name()
                                .equals(object.getMetadata().getLabels().get(ClusterRef.CLUSTER))
                        && object.getMetadata().getLabels().containsKey(ClusterRef.MANAGED_BY));
    }

    @Override
    public List<HasMetadata> listed(HasMetadata like) {
        ROLE.check("list", like.getClass(), "");
        if (!installed.contains(like.getClass())) {
            throw refused(404, "the server could not find the requested resource");
        }
        return Stream.ofNullable(objects.get(key(like)))
                .<HasMetadata>map(stored -> stored.copy(like.getClass()))
                .toList();
    }

    boolean isInstalled(Class<? extends HasMetadata> kind) {
        return installed.contains(kind);
    }

    /** Installs a kind that not every Kubernetes has. */
    public void install(Class<? extends HasMetadata> kind) {
        installed.add(kind);
    }

    @Override
    public List<Event> events(HasMetadata about) {
        ROLE.check("list", Event.class, "");
        return shared(Event.class)
                .filter(event -> about.getMetadata()
                        .getUid()
                        .equals(event.getInvolvedObject().getUid()))
                .toList();
    }

    @Override
    public Optional<HasMetadata> live(HasMetadata like) {
        ROLE.check("get", like.getClass(), "");
        reads++;
        return Optional.ofNullable(objects.get(key(like))).map(stored -> stored.copy(like.getClass()));
    }

    @Override
    public List<PersistentVolumeClaim> liveClaims(ClusterRef cluster) {
        ROLE.check("list", PersistentVolumeClaim.class, "");
        reads++;
        return all(PersistentVolumeClaim.class)
                .filter(claim ->
                        cluster.name().equals(claim.getMetadata().getLabels().get(ClusterRef.CLUSTER)))
                .toList();
    }

    @Override
    public List<HostSeen> hosts() {
        ROLE.check("list", Node.class, "");
        reads++;
        if (hidesHosts) {
            throw refused(403, "nodes is forbidden");
        }
        return shared(Node.class).map(HostSeen::of).toList();
    }

    @Override
    public Optional<HostSeen> host(String name) {
        return hosts().stream().filter(host -> host.name().equals(name)).findFirst();
    }

    @Override
    public void dryRun(Pod pod) {
        ROLE.check("create", Pod.class, "");
        reads++;
        admission.accept(pod);
        if (objects.containsKey(key(pod))) {
            throw refused(409, key(pod) + " already exists");
        }
    }

    @Override
    public List<ResourceQuota> quotas(ClusterRef cluster) {
        ROLE.check("list", ResourceQuota.class, "");
        reads++;
        return all(ResourceQuota.class).toList();
    }

    /** Refuses to list Nodes from now on, as with {@code rbac.readNodes: false}. */
    public void hideHosts() {
        hidesHosts = true;
    }

    // --- direct access to the objects, for tests and the fake controllers

    public <T extends HasMetadata> Stream<T> all(Class<T> type) {
        return ofKind(type, objects).map(stored -> stored.copy(type));
    }

    /** As {@link #all}, for a caller that changes none of the objects. */
    <T extends HasMetadata> Stream<T> shared(Class<T> type) {
        return ofKind(type, objects).map(stored -> stored.shared(type));
    }

    /** Freezes the operator's caches, so that they miss all further changes. */
    public void stopWatches() {
        cached = Optional.of(new TreeMap<>(objects));
    }

    private static Stream<Stored> ofKind(Class<? extends HasMetadata> type, SortedMap<String, Stored> objects) {
        String prefix = key(type, "");
        return List.copyOf(objects.subMap(prefix, prefix + Character.MAX_VALUE).values()).stream();
    }

    public <T extends HasMetadata> T get(Class<T> type, String name) {
        return stored(type, name).copy(type);
    }

    String uid(Class<? extends HasMetadata> type, String name) {
        return stored(type, name).json().at("/metadata/uid").asText();
    }

    private Stored stored(Class<? extends HasMetadata> type, String name) {
        return Optional.ofNullable(objects.get(key(type, name)))
                .orElseThrow(() -> new AssertionError("no " + type.getSimpleName() + " " + name));
    }

    /** Whether this StatefulSet was deleted without its pods, and not made anew yet. */
    boolean isOrphaning(String set) {
        return orphaned.contains(key(StatefulSet.class, set));
    }

    public boolean has(Class<? extends HasMetadata> type, String name) {
        return objects.containsKey(key(type, name));
    }

    /**
     * Stores an object directly, to simulate that a user or a Kubernetes controller has created it. Unlike the
     * operator's requests, this is not checked against permissions and not recorded as a write.
     */
    public void put(HasMetadata object) {
        orphaned.remove(key(object));
        ObjectNode json = Stored.jsonOf(object);
        ObjectNode metadata = json.withObject("/metadata");
        if (!metadata.has("uid")) {
            metadata.put("uid", "uid-" + key(object) + "-" + lives.merge(key(object), 1, Integer::sum));
        }
        metadata.put("generation", 1);
        objects.put(key(object), new Stored(json));
    }

    /**
     * Stores an object and records its fields as set by the operator's server-side apply. Tests use this for objects
     * that an earlier version of the operator has left.
     */
    public void inherit(HasMetadata object) {
        put(object);
        ObjectNode json = Stored.jsonOf(object);
        json.remove("status");
        if (object instanceof PersistentVolumeClaim) {
            // The StatefulSet controller has set these.
            json.remove("spec");
            json.withObject("/metadata").remove("labels");
        }
        applied.put(key(object), json);
    }

    /**
     * Changes a stored object directly, to simulate an edit by a user or a Kubernetes controller. Unlike the operator's
     * requests, this is not checked against permissions and not recorded as a write.
     */
    public <T extends HasMetadata> void edit(Class<T> type, String name, Consumer<T> change) {
        T object = get(type, name);
        change.accept(object);
        replace(key(object), Stored.jsonOf(object));
    }

    public <T extends HasMetadata> void editAll(Class<T> type, Consumer<T> change) {
        all(type).toList().forEach(object -> edit(type, object.getMetadata().getName(), change));
    }

    public void delete(Class<? extends HasMetadata> type, String name) {
        drop(key(type, name));
    }

    public void deleteAll(Class<? extends HasMetadata> type) {
        shared(type).forEach(object -> drop(key(object)));
    }

    /** Stores a Secret with these files, as a user does. */
    public void putSecret(String name, Map<String, String> files) {
        var secret = new SecretBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata();
        files.forEach((file, text) ->
                secret.addToData(file, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        put(secret.build());
    }

    /** The uid and generation of each object of this kind. */
    public Stream<String> generations(Class<? extends HasMetadata> type) {
        return shared(type)
                .map(HasMetadata::getMetadata)
                .map(meta -> meta.getUid() + " generation " + meta.getGeneration());
    }

    /** Returns the operator's writes since the last call of this method, and clears the list. */
    public List<String> takeWrites() {
        List<String> taken = List.copyOf(writes);
        writes.clear();
        return taken;
    }

    /** How many objects the operator has read from the server, and not from a cache. */
    public int reads() {
        return reads;
    }

    /** The present version of each object. Two results are equal if nothing has changed in between. */
    List<Stored> versions() {
        return List.copyOf(objects.values());
    }

    private void drop(String key) {
        objects.remove(key);
        applied.remove(key);
    }

    private void replace(String key, ObjectNode json) {
        ObjectNode old = Objects.requireNonNull(objects.get(key)).json();
        if (!json.path("spec").equals(old.path("spec"))) {
            int generation = old.at("/metadata/generation").asInt() + 1;
            json.withObject("/metadata").put("generation", generation);
        }
        if (!json.equals(old)) {
            objects.put(key, new Stored(json));
        }
    }

    private static String key(HasMetadata object) {
        return object.getKind() + "/" + object.getMetadata().getName();
    }

    private static String key(Class<? extends HasMetadata> type, String name) {
        return HasMetadata.getKind(type) + "/" + name;
    }

    public static KubernetesClientException refused(int code, String message) {
        return new KubernetesClientException(
                message,
                code,
                new StatusBuilder().withCode(code).withMessage(message).build());
    }
}
