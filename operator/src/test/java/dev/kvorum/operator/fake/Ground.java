package dev.kvorum.operator.fake;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.crds.KVBackup;
import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.KVRestore;
import dev.kvorum.crds.KVUser;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.crds.status.ContinuousStatus;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.act.Actor;
import dev.kvorum.operator.act.Announcer;
import dev.kvorum.operator.act.ClusterMeter;
import dev.kvorum.operator.act.NotLeadingException;
import dev.kvorum.operator.backups.BackupPass;
import dev.kvorum.operator.backups.JobActor;
import dev.kvorum.operator.backups.plan.JobRequest;
import dev.kvorum.operator.backups.plan.Wishes;
import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.desired.NodeConfigMap;
import dev.kvorum.operator.desired.Users;
import dev.kvorum.operator.fake.Calls.Crash;
import dev.kvorum.operator.fake.Calls.Trouble;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.Sessions;
import dev.kvorum.operator.observe.Advice;
import dev.kvorum.operator.observe.Advisor;
import dev.kvorum.operator.observe.LoadPoller;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.Observer;
import dev.kvorum.operator.plan.Planner;
import dev.kvorum.operator.plan.Site;
import dev.kvorum.operator.plan.keys.Lifetimes;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.reconcile.ClusterLoop;
import dev.kvorum.operator.reconcile.PassFailedException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A test fixture: a fake Kubernetes with the KVCluster {@code demo}, and an operator. Tests run the operator one pass
 * at a time, and can crash and restart it.
 */
public final class Ground {

    public static final String THREE = """
            replicas: 3
            shards: 16
            zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]
            """;

    private static final String OPEN_QUORUMS = "security: {tls: Optional, anonymous: true}\nbuckets: [{name: default}]";
    private static final int MANY_PASSES = 60;

    public final FakeCluster api = new FakeCluster();
    public final FakeNodes nodes = new FakeNodes();
    public final FakeJobs jobs = new FakeJobs(this::now);
    private final Controllers controllers = new Controllers(api, nodes);
    private final Calls calls = new Calls(api, nodes, jobs);
    public final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    /** The Redis buckets that KVUsers ask for; empty while the KVUsers are not known. */
    public Optional<Set<String>> usersRedis = Optional.empty();

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private boolean leads = true;
    private String standardImage = FakeSettings.IMAGE;
    private @Nullable String standardArchitecture;
    private LoadPoller load = new LoadPoller(nodes);
    private long sampledMs;
    private ClusterLoop loop = operator();

    /** A fixture whose KVCluster {@code demo} has exactly this spec, and whose KVUsers are known. */
    public static Ground withDefaults(String spec) {
        var ground = new Ground();
        ground.usersRedis = Optional.of(Set.of());
        ground.askExactly("demo", "uid-first", spec);
        return ground;
    }

    /** A fixture whose KVCluster {@code demo} has this spec. Unless that says otherwise, it is open and has quorums. */
    public static Ground of(String spec) {
        var ground = new Ground();
        ground.ask("uid-first", spec);
        return ground;
    }

    /**
     * A fixture with the objects that an earlier operator left, read from a class path resource. Its nodes already form
     * a cluster.
     */
    public static Ground inherited(String resource) {
        var ground = new Ground();
        for (String document : text(resource).split("\n---\n", -1)) {
            ground.api.inherit(
                    document.contains("\nkind: \"KVCluster\"\n")
                            ? Serialization.unmarshal(document, KVCluster.class)
                            : new KubernetesSerialization().unmarshal(document));
        }
        BootstrapDocument founding = Serialization.unmarshal(
                ground.api.get(ConfigMap.class, "demo-config").getData().get(NodeConfigMap.DOCUMENT),
                BootstrapDocument.class);
        founding.nodes().forEach(node -> ground.nodes.foreign(ground.claimUid(node.name()), node.name(), founding));
        return ground;
    }

    /** The content of a class path resource. */
    public static String text(String resource) {
        try (InputStream stream = Objects.requireNonNull(Ground.class.getResourceAsStream("/" + resource))) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Ground ofThree() {
        return of(THREE);
    }

    /** The spec of this many nodes in three zones, with this image. */
    public static String spec(int replicas, String image) {
        return THREE.replace("replicas: 3", "replicas: " + replicas) + "image: " + image;
    }

    /** Creates the KVCluster, as {@code kubectl apply} does. */
    public void ask(String uid, String spec) {
        ask("demo", uid, spec);
    }

    /** Creates another KVCluster beside {@code demo}. */
    public void askBeside(String name, String spec) {
        ask(name, "uid-" + name, spec);
    }

    private void ask(String name, String uid, String spec) {
        ObjectNode whole = (ObjectNode) Serialization.unmarshal(OPEN_QUORUMS, JsonNode.class);
        askExactly(
                name,
                uid,
                whole.setAll((ObjectNode) Serialization.unmarshal(spec, JsonNode.class))
                        .toString());
    }

    public void askExactly(String name, String uid, String spec) {
        var cluster = new KVCluster();
        cluster.getMetadata().setNamespace("default");
        cluster.getMetadata().setName(name);
        cluster.getMetadata().setUid(uid);
        cluster.setSpec(Serialization.unmarshal(spec, KVClusterSpec.class));
        api.put(cluster);
    }

    /** Changes the KVCluster's spec: each top-level field in this YAML fragment replaces the field of the same name. */
    public void change(String fragment) {
        api.edit(KVCluster.class, "demo", cluster -> {
            ObjectNode spec =
                    (ObjectNode) Serialization.unmarshal(Serialization.asJson(cluster.getSpec()), JsonNode.class);
            spec.setAll((ObjectNode) Serialization.unmarshal(fragment, JsonNode.class));
            cluster.setSpec(Serialization.unmarshal(spec.toString(), KVClusterSpec.class));
        });
    }

    /** Changes the spec as {@link #change} does, and then runs until nothing changes. */
    public Ground apply(String fragment) {
        change(fragment);
        return runUntilIdle();
    }

    /** Applies an autoscaler that wants a node for each 100 requests a second, and decides within seconds. */
    public void autoscale(String mode, int maxReplicas) {
        apply("""
                autoscaling: {mode: "%s", minReplicas: 3, maxReplicas: %d, targets: {opsPerNode: 100},
                  scaleUp: {stabilizationSeconds: 10}, scaleDown: {stabilizationSeconds: 20}}
                """.formatted(mode, maxReplicas));
    }

    /** Deletes the KVCluster and all objects that it owns. The volume claims stay. */
    public void deleteCluster() {
        Observer.OWNED.forEach(api::deleteAll);
        api.delete(KVCluster.class, "demo");
        stopPods();
    }

    /** Sets the annotation {@code kvorum.dev/<name>} of the KVCluster. */
    public void annotate(String name, String text) {
        api.edit(
                KVCluster.class,
                "demo",
                cluster -> cluster.getMetadata().getAnnotations().put("kvorum.dev/" + name, text));
    }

    public void onObserved(Consumer<Observed> listener) {
        loop.onObserved(listener);
    }

    /** The keys that pods mount. */
    public KeySet keys() {
        return KeySet.read(ClusterSecrets.files(api.get(Secret.class, "demo-keys")))
                .orElseThrow();
    }

    /** Lets this time pass, and then runs until nothing changes. */
    public Ground runAfter(Duration time) {
        now = now.plus(time);
        return runUntilIdle();
    }

    public Instant now() {
        return now;
    }

    public KVCluster cluster() {
        return api.get(KVCluster.class, "demo");
    }

    public KVClusterStatus status() {
        return cluster().getStatus();
    }

    public ContinuousStatus continuous() {
        return Objects.requireNonNull(Objects.requireNonNull(status().backup()).continuous());
    }

    public Condition condition(ConditionType type) {
        return status().conditions().stream()
                .filter(condition -> condition.type().equals(type.word()))
                .findFirst()
                .orElseThrow();
    }

    public String message(ConditionType type) {
        return condition(type).message();
    }

    /** Asserts that the condition has this reason, and that its message contains these words. */
    public void assertCondition(ConditionType type, String reason, String... words) {
        assertThat(condition(type).reason()).isEqualTo(reason);
        assertThat(message(type)).contains(words);
    }

    public FakeRing ring() {
        return nodes.authority().ring();
    }

    public PodDisruptionBudgetSpec budget() {
        return api.get(PodDisruptionBudget.class, "demo").getSpec();
    }

    public List<PersistentVolumeClaim> claims() {
        return api.all(PersistentVolumeClaim.class).toList();
    }

    public List<PodTemplateSpec> templates() {
        return api.all(StatefulSet.class)
                .map(set -> set.getSpec().getTemplate())
                .toList();
    }

    public List<String> podUids() {
        return api.all(Pod.class).map(pod -> pod.getMetadata().getUid()).toList();
    }

    /** The image of each pod, in the order of the pods' names. */
    public List<String> images() {
        return api.all(Pod.class)
                .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .toList();
    }

    /** The uid and generation of each pod and StatefulSet, to show later that none was replaced or changed. */
    public List<String> running() {
        return Stream.concat(api.generations(Pod.class), api.generations(StatefulSet.class))
                .toList();
    }

    /** The Events of the type {@code Normal} or {@code Warning}. */
    public Stream<Event> events(String type) {
        return api.all(Event.class).filter(event -> event.getType().equals(type));
    }

    public void editTemplate(String set, Consumer<PodTemplateSpec> change) {
        api.edit(StatefulSet.class, set, live -> change.accept(live.getSpec().getTemplate()));
    }

    public void editService(Consumer<Service> change) {
        api.edit(Service.class, "demo-kv", change);
    }

    public void beginDeletion(Class<? extends HasMetadata> type, String name) {
        api.edit(type, name, live -> live.getMetadata().setDeletionTimestamp(now.toString()));
    }

    public void editClaim(String pod, Consumer<PersistentVolumeClaim> change) {
        api.edit(PersistentVolumeClaim.class, "data-" + pod, change);
    }

    public String claimUid(String pod) {
        return api.uid(PersistentVolumeClaim.class, "data-" + pod);
    }

    public String address(String pod) {
        return controllers.address(pod);
    }

    public void breakImage(String image) {
        controllers.breakImage(image);
    }

    public void refusePods(String why) {
        controllers.refusePods(why);
    }

    /** From now on, each pod fails unless it has the name and the template of a present one. */
    public void failOtherPods(PodFault fault) {
        controllers.failOtherPods(fault);
    }

    /** How a pod fails: its container crashes, it finds no host, or the API server refuses it. */
    public enum PodFault {
        CRASH,
        PENDING,
        DENIED
    }

    public void allowPods() {
        controllers.allowPods();
    }

    /** Adds a sidecar container to each pod from now on, as a service mesh would. */
    public void putBeside(String container, Beside state) {
        controllers.putBeside(container, state);
    }

    /** The state of a sidecar container. */
    public enum Beside {
        RUNS,
        FAILS
    }

    /** Makes the nodes in these pods exit, and keeps them down until {@link #start} is called. */
    public void end(String... pods) {
        Stream.of(pods).forEach(controllers::end);
    }

    /** Takes the host of this pod away. Its node is down, and once deleted the pod stays until that is forced. */
    public void loseHost(String pod) {
        controllers.loseHost(pod);
    }

    /** Lets these pods find no host until {@link #start} is called. */
    public void keepPending(String... pods) {
        Stream.of(pods).forEach(controllers::keepPending);
    }

    /** Shows these words of the scheduler in the pod's status, until the controllers run again. */
    public void showUnscheduled(String pod, String why, String since) {
        api.edit(Pod.class, pod, live -> live.setStatus(Controllers.unscheduled(why, since)));
    }

    /** Annotates the claim of this pod, as a person does to give its node up. */
    public void giveUp(String pod) {
        editClaim(pod, claim -> claim.getMetadata().getAnnotations().put(ClusterRef.REPLACE, "true"));
    }

    public void start(String... pods) {
        Stream.of(pods).forEach(controllers::start);
    }

    /** Runs the controllers once, which removes the pods of deleted StatefulSets. */
    public void stopPods() {
        controllers.step();
    }

    public Calls calls() {
        return calls;
    }

    /** Lets this many calls pass, and fails the next before it takes effect. */
    public void failCall(int after, Supplier<? extends RuntimeException> failure) {
        plan(new Trouble(calls.count() + after, Calls.Moment.BEFORE, failure));
    }

    public void plan(Trouble trouble) {
        calls.plan(trouble);
    }

    /**
     * Runs the fake Kubernetes controllers and a pass of the operator in turn, until neither changes anything. An
     * operator that crashes is restarted.
     */
    public Ground runUntilIdle() {
        for (int pass = 0; pass < MANY_PASSES; pass++) {
            controllers.step();
            api.takeWrites();
            if (passOnce() && api.takeWrites().isEmpty() && isCalm()) {
                return this;
            }
        }
        throw new AssertionError("no rest after " + MANY_PASSES + " passes: " + status());
    }

    /** Runs the fake Kubernetes controllers once, and returns whether they changed nothing. */
    private boolean isCalm() {
        List<Stored> before = api.versions();
        controllers.step();
        return before.equals(api.versions());
    }

    /**
     * Runs the fake Kubernetes controllers once, and then one pass. Returns false if the pass failed or the operator
     * crashed.
     */
    public boolean runOnce() {
        controllers.step();
        return passOnce();
    }

    /** Reconciles each KVCluster once. Returns false if a pass failed or the operator crashed. */
    public boolean passOnce() {
        now = now.plus(Duration.ofSeconds(1));
        try {
            api.shared(KVCluster.class).forEach(cluster -> loop.pass(cluster, api));
            return true;
        } catch (PassFailedException | KubernetesClientException | NotLeadingException e) {
            return false;
        } catch (Crash e) {
            loop = operator();
            return false;
        }
    }

    /**
     * Simulates that the operator has lost the leader election's Lease. Its writes to nodes then fail, but this fixture
     * still lets its writes to Kubernetes through.
     */
    public void loseLease() {
        leads = false;
    }

    private void write(Runnable write) {
        if (!leads) {
            throw new NotLeadingException();
        }
        write.run();
    }

    /**
     * Lets the autoscaler sample the load for this many simulated seconds. Each new decision triggers passes until
     * nothing changes. Returns the number of such decisions.
     */
    public int sample(int seconds) {
        var wakes = new AtomicInteger();
        for (int second = 0; second < seconds; second++) {
            sampledMs += 1_000;
            load.tick(sampledMs, Runnable::run, cluster -> {
                wakes.incrementAndGet();
                runUntilIdle();
            });
        }
        return wakes.get();
    }

    /** As {@link #sample}, while the members share this many requests a second evenly. */
    public int serve(double perSecond, int seconds) {
        nodes.report(() -> FakeStats.serving(perSecond / ring().members().size()));
        return sample(seconds);
    }

    /** What the operator would tell the console about the load. */
    public JsonNode history() {
        return load.histories().document(cluster().getMetadata().getUid()).orElseThrow();
    }

    public void restartOperator() {
        loop = operator();
    }

    /** Replaces the operator by a version with another default image for nodes. */
    public void updateOperator(String image) {
        updateOperator(image, null);
    }

    /** The same, if that image runs on one CPU architecture only. */
    public void updateOperator(String image, @Nullable String architecture) {
        standardImage = image;
        standardArchitecture = architecture;
        loop = operator();
    }

    public void letTimePass(UnaryOperator<Instant> change) {
        now = change.apply(now);
    }

    private ClusterLoop operator() {
        OperatorSettings settings = FakeSettings.of(Duration.ZERO, Duration.ofSeconds(10), standardImage);
        load = new LoadPoller(nodes);
        sampledMs = 0;
        nodes.log.clock = () -> now;
        meters.clear();
        var sessions = new Sessions();
        var site = new Site(
                settings.nodeImage(),
                standardArchitecture,
                Users.OURS,
                new Blueprint.Site(settings.namespace(), settings.adminPort()),
                Lifetimes.DEFAULT);
        var announcer = new Announcer(calls, new ClusterMeter(meters));
        var made = new ClusterLoop(
                new Observer(nodes, settings, sessions, new Advisor(nodes, settings, load)),
                new Planner(site),
                new Actor(calls, calls, settings, sessions, this::write),
                announcer,
                () -> now);
        var actor = new JobActor(calls, calls, sessions, this::write, announcer);
        made.learnUsersFrom(_ -> usersRedis.map(
                claimed -> new Advice.Users(claimed, api.all(KVUser.class).findFirst())));
        made.learnRestoreTargetsFrom(_ -> wishes().restoreTargets());
        made.tendBackupsBy((seen, time) -> BackupPass.run(actor, seen, settings.adminPort(), wishes(), time));
        return made;
    }

    private Wishes wishes() {
        return new Wishes(watched(KVBackup.class, JobRequest::of), watched(KVRestore.class, JobRequest::of));
    }

    /** The fake API server has no clock, so objects get the time of their creation here. */
    private <T extends HasMetadata> Optional<List<JobRequest>> watched(Class<T> kind, Function<T, JobRequest> reading) {
        api.shared(kind)
                .map(HasMetadata::getMetadata)
                .filter(metadata -> metadata.getCreationTimestamp() == null)
                .forEach(fresh -> api.edit(
                        kind, fresh.getName(), made -> made.getMetadata().setCreationTimestamp(now.toString())));
        return Optional.of(api.shared(kind).map(reading).toList()).filter(_ -> api.isInstalled(kind));
    }
}
