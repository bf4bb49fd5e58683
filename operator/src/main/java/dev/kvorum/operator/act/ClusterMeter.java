package dev.kvorum.operator.act;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.status.BackupStatus;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.autoscale.Cause;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Shows the status of each KVCluster as Prometheus metrics, so that alerts on clusters need no separate exporter. */
@Singleton
public class ClusterMeter {

    private final MeterRegistry meters;
    private final Map<Place, Shown> shown = new ConcurrentHashMap<>();

    @Inject
    public ClusterMeter(MeterRegistry meters) {
        this.meters = meters;
    }

    /** Shows this status in the metrics of the KVCluster from now on. */
    public void show(KVCluster resource, KVClusterStatus status) {
        Place place = new Place(
                resource.getMetadata().getNamespace(), resource.getMetadata().getName());
        Shown former = shown.get(place);
        if (former != null && !optionalParts(former.status).equals(optionalParts(status))) {
            forget(place.namespace(), place.name());
        }
        shown.computeIfAbsent(place, any -> begin(place, status)).status = status;
    }

    /** Gauges are registered once, so they are registered again when one of these comes or goes. */
    private static List<Boolean> optionalParts(KVClusterStatus status) {
        BackupStatus backup = status.backup();
        return List.of(backup != null, backup != null && backup.continuous() != null);
    }

    /** Removes the metrics of a KVCluster that was deleted. */
    public void forget(String namespace, String name) {
        Shown gone = shown.remove(new Place(namespace, name));
        if (gone != null) {
            gone.gauges.forEach(meters::remove);
        }
    }

    private Shown begin(Place place, KVClusterStatus status) {
        Shown begun = new Shown(status);
        Tags tags = Tags.of("namespace", place.namespace(), "cluster", place.name());
        begun.gauge("nodes", "Desired number of nodes", tags, now -> number(now.replicas()));
        begun.gauge("ready.nodes", "Number of ready nodes", tags, now -> number(now.readyReplicas()));
        for (Condition condition : status.conditions()) {
            String type = condition.type();
            Tags named = tags.and("condition", type);
            begun.gauge("condition", "Whether a condition is True", named, now -> isTrue(now, type));
        }
        addScaling(begun, tags);
        if (status.backup() != null) {
            addBackups(begun, tags);
        }
        return begun;
    }

    private void addScaling(Shown begun, Tags tags) {
        begun.gauge(
                "remaining.moves",
                "Shard moves remaining in the current ring change",
                tags,
                now -> now.ring() == null ? 0 : number(now.ring().movesRemaining()));
        begun.gauge(
                "autoscaler.nodes",
                "Number of nodes that the autoscaler wants or recommends",
                tags,
                now -> now.autoscaler() == null ? 0 : number(now.autoscaler().targetReplicas()));
        for (Cause cause : Cause.values()) {
            begun.gauge(
                    "autoscaler.reason",
                    "Whether this is the autoscaler's reason",
                    tags.and("reason", cause.word()),
                    now -> isReason(now, cause));
        }
    }

    private void addBackups(Shown begun, Tags tags) {
        begun.gauge(
                "backup.timestamp.seconds",
                "When the newest completed backup started",
                tags,
                time(BackupStatus::lastCompleted));
        begun.gauge(
                "backup.overdue.timestamp.seconds",
                "When the next backup becomes overdue",
                tags,
                time(BackupStatus::overdueAt));
        begun.gauge(
                "rehearsal.timestamp.seconds",
                "When the last successful restore test (rehearsal) started",
                tags,
                time(BackupStatus::lastRehearsed));
        begun.gauge(
                "rehearsal.failed",
                "Whether the last rehearsal failed",
                tags,
                now -> now.backup() == null || now.backup().rehearsalFailure() == null ? 0 : 1);
    }

    private static ToDoubleFunction<KVClusterStatus> time(Function<BackupStatus, @Nullable String> field) {
        return now -> {
            String text = now.backup() == null ? null : field.apply(now.backup());
            return text == null ? 0 : Instant.parse(text).getEpochSecond();
        };
    }

    private static double isReason(KVClusterStatus status, Cause cause) {
        return status.autoscaler() != null
                        && String.valueOf(status.autoscaler().reason()).startsWith(cause.word() + ":")
                ? 1
                : 0;
    }

    private static double number(@Nullable Integer nodes) {
        return nodes == null ? 0 : nodes;
    }

    private static double isTrue(KVClusterStatus status, String type) {
        return status.conditions().stream()
                        .anyMatch(condition -> condition.type().equals(type)
                                && condition.status().equals("True"))
                ? 1
                : 0;
    }

    private record Place(String namespace, String name) {}

    private final class Shown {
        private final List<Meter> gauges = new ArrayList<>();
        private volatile KVClusterStatus status;

        private Shown(KVClusterStatus status) {
            this.status = status;
        }

        void gauge(String name, String help, Tags tags, ToDoubleFunction<KVClusterStatus> figure) {
            gauges.add(Gauge.builder("kvorum.cluster." + name, this, now -> figure.applyAsDouble(now.status))
                    .description(help)
                    .tags(tags)
                    .strongReference(true)
                    .register(meters));
        }
    }
}
