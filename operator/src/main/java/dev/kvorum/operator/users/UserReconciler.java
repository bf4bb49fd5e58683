package dev.kvorum.operator.users;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.KVUser;
import dev.kvorum.crds.spec.Security;
import dev.kvorum.crds.user.KVUserSpec;
import dev.kvorum.crds.user.KVUserStatus;
import dev.kvorum.operator.act.NotLeadingException;
import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.observe.Advice;
import dev.kvorum.operator.observe.KindWatch;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.UserRedis;
import dev.kvorum.operator.users.plan.ClusterSeen;
import dev.kvorum.operator.users.plan.OwnRedis;
import dev.kvorum.operator.users.plan.UserSeen;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watcher;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Runs a {@link UserLoop} for each cluster on a virtual thread of its own, so that users never delay a repair. A pass
 * runs when one of the cluster's KVUsers or its {@link ClusterSeen} changes, and when the last pass asked for it.
 */
@Singleton
public class UserReconciler {

    private static final Logger LOG = Logger.getLogger(UserReconciler.class);

    /** The least time between two passes. The watch delivers the status that the first has written meanwhile. */
    private static final Duration BETWEEN = Duration.ofMillis(200);

    private final KubernetesClient client;
    private final UserActor actor;
    private final OperatorSettings settings;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("users-", 0).factory());
    private final List<KindWatch<KVUser>> watches = new CopyOnWriteArrayList<>();
    private final Map<ResourceID, News> observed = new ConcurrentHashMap<>();
    private final Map<ResourceID, Semaphore> workers = new HashMap<>();
    private volatile Function<ResourceID, Optional<KVCluster>> clusters = _ -> Optional.empty();

    @Inject
    public UserReconciler(KubernetesClient client, UserActor actor, OperatorSettings settings) {
        this.client = client;
        this.actor = actor;
        this.settings = settings;
    }

    /**
     * Begins to watch KVUsers. Called once, when this operator begins to lead, so that it never acts on a list that is
     * older than its predecessor's writes.
     *
     * @param namespaces as the Java Operator SDK names them
     * @param trigger starts a pass over a KVCluster, whose status depends on some of its KVUsers
     */
    public synchronized void start(
            Set<String> namespaces, Function<ResourceID, Optional<KVCluster>> cache, Consumer<ResourceID> trigger) {
        clusters = cache;
        for (String namespace : namespaces) {
            watches.add(new KindWatch<>(client, KVUser.class, namespace, this::wakeAll, (action, user) -> {
                wake(clusterOf(user));
                cache.apply(clusterOf(user))
                        .filter(cluster -> mayChangeItsClaim(action, user) || isFirst(user, ClusterRef.of(cluster)))
                        .ifPresent(_ -> trigger.accept(clusterOf(user)));
            }));
        }
        if (!threads.isShutdown()) {
            watches.forEach(threads::execute);
        }
    }

    /** Takes what a pass over a KVCluster has observed. Does not block. */
    public void onObserved(Observed seen) {
        var id = new ResourceID(seen.cluster().name(), seen.cluster().namespace());
        ClusterSeen cluster = ClusterSeen.of(seen, settings.adminPort());
        var news = new News(cluster, seen.generation(), actor.session(cluster));
        if (!news.equals(observed.put(id, news))) {
            wake(id);
        }
    }

    /** What the KVUsers mean for this cluster; empty unless all are known. Does not block. */
    public Optional<Advice.Users> known(Observed seen) {
        var id = new ResourceID(seen.cluster().name(), seen.cluster().namespace());
        List<Optional<List<KVUser>>> lists =
                watches.stream().map(KindWatch::objects).toList();
        if (lists.isEmpty() || lists.contains(Optional.<List<KVUser>>empty())) {
            return Optional.empty();
        }
        List<KVUser> all =
                lists.stream().flatMap(list -> list.orElseThrow().stream()).toList();
        List<KVUser> own =
                all.stream().filter(user -> clusterOf(user).equals(id)).toList();
        var buckets =
                new TreeSet<>(OwnRedis.claimed(own, Security.of(seen.spec()).userNamespaces()));
        own.stream()
                .flatMap(user -> named(user.getSpec()))
                .filter(bucket -> !UserRedis.isName(bucket))
                .forEach(buckets::add);
        return Optional.of(new Advice.Users(
                buckets,
                all.stream().filter(user -> isFirst(user, seen.cluster())).findFirst()));
    }

    private static Stream<String> named(KVUserSpec spec) {
        return Stream.concat(
                Stream.ofNullable(spec.defaultBucket()),
                Optional.ofNullable(spec.rights()).stream()
                        .flatMap(List::stream)
                        .map(KVUserSpec.Right::bucket));
    }

    private static boolean isFirst(KVUser user, ClusterRef cluster) {
        return ResourceID.fromResource(user).equals(new ResourceID(cluster.firstUser(), cluster.namespace()));
    }

    /** Tells that a KVCluster was deleted, after which no pass observes it. */
    public void onDeleted(ResourceID cluster) {
        wake(cluster);
    }

    @PreDestroy
    public synchronized void stop() {
        threads.shutdownNow();
    }

    private void wakeAll() {
        Stream<ResourceID> named = watches.stream()
                .flatMap(watch -> watch.objects().stream())
                .flatMap(List::stream)
                .map(UserReconciler::clusterOf);
        Stream.concat(observed.keySet().stream(), named).distinct().forEach(this::wake);
    }

    private synchronized void wake(ResourceID id) {
        Semaphore running = workers.get(id);
        if (running != null) {
            running.release();
        } else if (!threads.isShutdown()) {
            var calls = new Semaphore(0);
            workers.put(id, calls);
            threads.execute(() -> work(id, calls));
        }
    }

    private synchronized boolean retire(ResourceID id, Semaphore calls) {
        return calls.availablePermits() == 0 && workers.remove(id, calls);
    }

    private void work(ResourceID id, Semaphore calls) {
        var loop = new UserLoop(actor, InstantSource.system());
        try {
            Optional<Duration> pause = tryPass(id, loop);
            while (!threads.isShutdown() && (pause.isPresent() || !retire(id, calls))) {
                Thread.sleep(BETWEEN);
                if (calls.tryAcquire(pause.orElse(Duration.ZERO).toMillis(), TimeUnit.MILLISECONDS)) {
                    calls.drainPermits();
                }
                pause = tryPass(id, loop);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<Duration> tryPass(ResourceID id, UserLoop loop) {
        try {
            return pass(id, loop);
        } catch (NotLeadingException e) {
            return Optional.empty();
        } catch (RuntimeException e) {
            LOG.warnf(e, "reconciling the users of %s failed, and will be retried", id);
            return Optional.of(UserLoop.AFTER_FAILURE);
        }
    }

    /** Returns the time until the next pass; empty if neither the cluster nor a KVUser of it is left. */
    private Optional<Duration> pass(ResourceID id, UserLoop loop) {
        var known = new HashMap<KindWatch<KVUser>, List<KVUser>>();
        watches.forEach(watch -> watch.objects().ifPresent(users -> known.put(watch, users)));

        List<KVUser> users = known.values().stream()
                .flatMap(List::stream)
                .filter(user -> clusterOf(user).equals(id))
                .toList();
        Optional<KVCluster> cluster = clusters.apply(id).filter(live -> !live.isMarkedForDeletion());
        if (cluster.isEmpty()) {
            observed.remove(id);
            return users.isEmpty() ? Optional.empty() : Optional.of(loop.passWithoutCluster(users));
        }
        Predicate<String> isKnown = namespace -> known.keySet().stream().anyMatch(watch -> watch.covers(namespace));
        News news = observed.get(id);
        return Optional.of(
                !known.isEmpty() && news != null && news.isOf(cluster.get())
                        ? loop.pass(news.cluster(), users, isKnown)
                        : UserSeen.FRESH);
    }

    /** Whether a KVUser that has or had its own Redis is gone, or has a spec that its status does not describe yet. */
    private static boolean mayChangeItsClaim(Watcher.Action action, KVUser user) {
        KVUserStatus status = user.getStatus();
        boolean isNews = action == Watcher.Action.DELETED
                || status == null
                || !Objects.equals(
                        status.observedGeneration(), user.getMetadata().getGeneration());
        boolean hadOne = status != null && (status.redisBucket() != null || status.shardedRedisBucket() != null);
        return isNews && (user.getSpec().redis() || user.getSpec().shardedRedis() || hadOne);
    }

    private static ResourceID clusterOf(KVUser user) {
        KVUserSpec.Cluster cluster = user.getSpec().cluster();
        return new ResourceID(
                cluster.name(),
                Objects.requireNonNullElse(
                        cluster.namespace(), user.getMetadata().getNamespace()));
    }

    private record News(ClusterSeen cluster, long generation, Session session) {

        /** An observation of a former spec may lack a pause, or have a grant that was withdrawn. */
        boolean isOf(KVCluster live) {
            return cluster.ref().equals(ClusterRef.of(live))
                    && generation == live.getMetadata().getGeneration();
        }
    }
}
