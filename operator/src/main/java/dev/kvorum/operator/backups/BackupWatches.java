package dev.kvorum.operator.backups;

import dev.kvorum.crds.KVBackup;
import dev.kvorum.crds.KVRestore;
import dev.kvorum.operator.act.NotLeadingException;
import dev.kvorum.operator.backups.plan.JobRequest;
import dev.kvorum.operator.backups.plan.Remark;
import dev.kvorum.operator.backups.plan.Wishes;
import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.observe.KindWatch;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.status.BackupReport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Watches KVBackups and KVRestores, and triggers passes of their clusters. As with users, the Java Operator SDK is not
 * used, so the operator stays ready where these kinds are not installed.
 */
@Singleton
public class BackupWatches {

    private static final Logger LOG = Logger.getLogger(BackupWatches.class);

    private final KubernetesClient client;
    private final JobActor actor;
    private final OperatorSettings settings;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("backups-", 0).factory());
    private final Watched<KVBackup> backups = new Watched<>(KVBackup.class, JobRequest::of);
    private final Watched<KVRestore> restores = new Watched<>(KVRestore.class, JobRequest::of);
    private volatile Predicate<ResourceID> exists = _ -> true;
    private volatile Consumer<ResourceID> wake = _ -> {};

    @Inject
    public BackupWatches(KubernetesClient client, JobActor actor, OperatorSettings settings) {
        this.client = client;
        this.actor = actor;
        this.settings = settings;
    }

    /** Begins to watch. Called once, when this operator begins to lead, so that it knows its predecessor's writes. */
    public synchronized void start(
            Set<String> namespaces, Predicate<ResourceID> isCluster, Consumer<ResourceID> trigger) {
        exists = isCluster;
        wake = trigger;
        namespaces.forEach(backups::watch);
        namespaces.forEach(restores::watch);
    }

    @PreDestroy
    public synchronized void stop() {
        threads.shutdownNow();
    }

    /** Runs a {@link BackupPass} with what is known of the cluster's KVBackups and KVRestores. */
    public BackupReport tend(Observed seen, Instant now) {
        return BackupPass.run(actor, seen, settings.adminPort(), wishes(seen), now);
    }

    /** The buckets that the cluster's KVRestores write beside others, if they are known. */
    public Optional<Set<String>> restoreTargets(Observed seen) {
        return wishes(seen).restoreTargets();
    }

    private Wishes wishes(Observed seen) {
        return new Wishes(backups.of(seen.cluster()), restores.of(seen.cluster()));
    }

    private synchronized void inBackground(Runnable work) {
        if (!threads.isShutdown()) {
            threads.execute(work);
        }
    }

    private void attend(JobRequest wish) {
        if (wish.hasEnded()) {
            return;
        }
        if (exists.test(clusterOf(wish))) {
            wake.accept(clusterOf(wish));
        } else {
            inBackground(() -> reportMissing(wish));
        }
    }

    private void reportMissing(JobRequest wish) {
        var why = new Remark(Reason.CLUSTER_MISSING, "this namespace has no KVCluster " + wish.cluster());
        try {
            actor.report(wish, wish.heldUp(why, Instant.now().truncatedTo(ChronoUnit.SECONDS)));
        } catch (KubernetesClientException | NotLeadingException e) {
            LOG.debugf("could not write a status; retrying within a minute: %s", e.getMessage());
        }
    }

    private static ResourceID clusterOf(JobRequest wish) {
        return new ResourceID(wish.cluster(), wish.resource().getMetadata().getNamespace());
    }

    private final class Watched<T extends HasMetadata> {
        private final Class<T> type;
        private final Function<T, JobRequest> reading;
        private final List<KindWatch<T>> watches = new CopyOnWriteArrayList<>();

        Watched(Class<T> type, Function<T, JobRequest> reading) {
            this.type = type;
            this.reading = reading;
        }

        void watch(String namespace) {
            var watch = new KindWatch<>(client, type, namespace, () -> onListed(namespace), this::onChanged);
            watches.add(watch);
            inBackground(watch);
        }

        private void onListed(String namespace) {
            known(namespace).ifPresent(all -> all.forEach(BackupWatches.this::attend));
        }

        /** The progress of a job triggers no pass, because that pass would write further progress. */
        private void onChanged(Watcher.Action action, T object) {
            JobRequest wish = reading.apply(object);
            if (action == Watcher.Action.DELETED || wish.hasEnded()) {
                Optional.of(clusterOf(wish)).filter(exists).ifPresent(wake);
            } else if (!wish.isAccepted()) {
                attend(wish);
            }
        }

        Optional<List<JobRequest>> of(ClusterRef cluster) {
            var id = new ResourceID(cluster.name(), cluster.namespace());
            return known(cluster.namespace())
                    .map(all -> all.filter(wish -> clusterOf(wish).equals(id)).toList());
        }

        private Optional<Stream<JobRequest>> known(String namespace) {
            return watches.stream()
                    .filter(watch -> watch.covers(namespace))
                    .findFirst()
                    .flatMap(KindWatch::objects)
                    .map(all -> all.stream().map(reading));
        }
    }
}
