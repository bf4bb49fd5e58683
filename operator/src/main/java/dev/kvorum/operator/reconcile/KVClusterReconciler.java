package dev.kvorum.operator.reconcile;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.operator.act.NotLeadingException;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.lead.Leadership;
import dev.kvorum.operator.observe.LoadPoller;
import dev.kvorum.operator.observe.NodePoller;
import dev.kvorum.operator.observe.Observer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Connects {@link ClusterLoop} to the Java Operator SDK. It defines which events trigger a pass of a KVCluster, and
 * from which caches a pass reads.
 */
@ControllerConfiguration(
        name = KVClusterReconciler.NAME,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UserEdits.class),
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 30, timeUnit = TimeUnit.SECONDS))
public class KVClusterReconciler implements Reconciler<KVCluster> {

    public static final String NAME = "kvcluster";

    private static final Logger LOG = Logger.getLogger(KVClusterReconciler.class);
    private static final String OURS = ClusterRef.MANAGED_BY + "=" + ClusterRef.OPERATOR;

    private final ClusterLoop loop;
    private final NodePoller poller;
    private final LoadPoller load;
    private final Leadership leadership;
    private final OtherKinds others;
    private final SortedMap<String, InformerEventSource<?, KVCluster>> caches = new TreeMap<>();

    @Inject
    public KVClusterReconciler(
            ClusterLoop loop, NodePoller poller, LoadPoller load, Leadership leadership, OtherKinds others) {
        this.others = others;
        this.load = load;
        this.loop = loop;
        this.poller = poller;
        this.leadership = leadership;
    }

    @Override
    public UpdateControl<KVCluster> reconcile(KVCluster resource, Context<KVCluster> context) {
        UpdateControl<KVCluster> done = UpdateControl.noUpdate();
        if (!leadership.leads()) {
            return done;
        }
        requireFilledCaches();
        try {
            loop.pass(resource, new CachedView(context)).ifPresent(done::rescheduleAfter);
        } catch (NotLeadingException e) {
            LOG.infof("stopped reconciling %s: %s", ResourceID.fromResource(resource), e.getMessage());
        }
        return done;
    }

    /**
     * A cache that was never filled looks as if there were no objects. An operator that trusted it could, for example,
     * create a new cluster although there are volumes with data.
     */
    private void requireFilledCaches() {
        List<String> missing = caches.entrySet().stream()
                .filter(cache -> !cache.getValue().informerHealthIndicators().values().stream()
                        .allMatch(InformerHealthIndicator::hasSynced))
                .map(Map.Entry::getKey)
                .toList();
        if (!missing.isEmpty()) {
            throw new PassFailedException("the operator could not list " + String.join(", ", missing)
                    + " yet; check that its ServiceAccount may list and watch them");
        }
    }

    @Override
    public List<EventSource<?, KVCluster>> prepareEventSources(EventSourceContext<KVCluster> context) {
        var answers = new SimpleInboundEventSource<KVCluster>("node-answers");
        Consumer<ClusterRef> wake =
                cluster -> answers.propagateEvent(new ResourceID(cluster.name(), cluster.namespace()));
        poller.onNews(wake);
        Predicate<ClusterRef> exists = cluster -> context.getPrimaryCache()
                .get(new ResourceID(cluster.name(), cluster.namespace()))
                .filter(found -> ClusterRef.of(found).equals(cluster))
                .isPresent();
        poller.pollOnlyIf(exists);
        load.start(wake, exists);
        others.attachTo(loop);
        leadership.onLead(() -> {
            context.getPrimaryCache().list().map(ResourceID::fromResource).forEach(answers::propagateEvent);
            others.start(context, answers::propagateEvent);
        });
        List<EventSource<?, KVCluster>> sources = new ArrayList<>();
        sources.add(answers);
        Stream.concat(Observer.WATCHED.stream(), Stream.of(Pod.class, PersistentVolumeClaim.class))
                .forEach(type -> {
                    InformerEventSource<? extends HasMetadata, KVCluster> source = informer(type, context);
                    caches.put(HasMetadata.getFullResourceName(type), source);
                    sources.add(source);
                });
        return sources;
    }

    /**
     * A cache of one type of Kubernetes object. It holds only objects with the operator's label, so that its memory
     * does not grow with objects of other applications.
     */
    private static <T extends HasMetadata> InformerEventSource<T, KVCluster> informer(
            Class<T> type, EventSourceContext<KVCluster> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(type, KVCluster.class)
                        .withLabelSelector(OURS)
                        .withSecondaryToPrimaryMapper(
                                Mappers.fromLabel(ClusterRef.CLUSTER, null, "kvorum.dev/primary-type", KVCluster.class))
                        .build(),
                context);
    }
}
