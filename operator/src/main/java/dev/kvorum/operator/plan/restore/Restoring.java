package dev.kvorum.operator.plan.restore;

import dev.kvorum.crds.backup.Restore;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.keys.backup.Times;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.BootstrapDocument.Origin;
import dev.kvorum.operator.node.LoadOrder;
import dev.kvorum.operator.node.LoadReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.spec.Founding;
import dev.kvorum.operator.plan.spec.RestoreTimes;
import dev.kvorum.operator.plan.spec.UserRedis;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import dev.kvorum.operator.plan.store.Stores;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Leads the empty nodes of a new cluster through {@code spec.restore}: one finds the backup, all load it, and only then
 * is there a bootstrap document. Each order is named by a hash of what the spec asks for, and nodes report that name.
 * So the operator stores nothing, and a changed spec makes the former reports void.
 */
public final class Restoring {

    private static final String STEP = "load the backup";

    private final KVClusterSpec spec;
    private final Restore wish;
    private final BootstrapDocument plain;
    private final Stores stores;
    private final List<PodSeen> pods;
    private final String searchName;

    /** For a spec with {@code restore}, when all nodes of the document {@code plain} are empty. */
    public Restoring(Observed seen, BootstrapDocument plain) {
        this.spec = seen.spec();
        this.wish = Objects.requireNonNull(seen.spec().restore());
        this.plain = plain;
        this.stores = new Stores(seen);
        this.pods = seen.pods().stream()
                .filter(pod -> plain.hasPlaceFor(pod.name()))
                .toList();
        var backup = seen.spec().backup();
        Object source = wish.store() != null || backup == null ? wish : List.of(wish, backup.store());
        // A node that loads reports the buckets of its order, so only a new search tells the backup's own again.
        this.searchName = Stamp.hash(List.of(source, spec.allBuckets()));
    }

    /** The document that founds the cluster; empty until every node has its data. */
    public Optional<BootstrapDocument> document() {
        if (reports().anyMatch(LoadReport::hasFoundNone)) {
            return Optional.of(plain);
        }
        List<Long> times = current()
                .filter(LoadReport::hasLoaded)
                .map(LoadReport::loadedAtMs)
                .sorted()
                .toList();
        // The median, because a time from one clock that is far ahead would expire the values of leader buckets.
        return origin().filter(_ -> times.size() == pods.size())
                .map(origin -> from(origin.at(times.get((times.size() - 1) / 2))));
    }

    /** Orders wait for the present files. A search in the store of a former spec might found an empty cluster. */
    public Step orders() {
        if (obstacle().isPresent()) {
            return Step.done(STEP);
        }
        LoadOrder order = order();
        return Step.proceed(
                STEP,
                pods.stream()
                        .limit(order instanceof LoadOrder.Search ? 1 : pods.size())
                        .filter(pod -> report(pod, order).isEmpty())
                        .map(pod -> new Action.Load(pod.name(), Objects.requireNonNull(pod.address()), order))
                        .toList());
    }

    /** Why there is no document yet. */
    public Step holdup() {
        return obstacle()
                .or(this::failure)
                .orElseGet(() -> waiting(origin().map(this::progress).orElseGet(this::searching)));
    }

    private String searching() {
        return new RestoreTimes(wish)
                .at()
                .map(time -> "looking for the last recovery point up to " + time + " in the store")
                .orElse("looking for the backup in the store");
    }

    private String progress(Origin origin) {
        int percent = current().mapToInt(LoadReport::percent).sum() / pods.size();
        return "the nodes are loading " + origin.description() + ": " + percent + " %";
    }

    private Optional<Step> obstacle() {
        List<String> awaited = stores.awaited();
        return pods.stream()
                .filter(pod -> report(pod).isEmpty())
                .findFirst()
                .map(pod -> pod.name() + " is too old to load a backup; update spec.image")
                .or(stores::restoreProblem)
                .map(Restoring::refused)
                .or(() -> awaited.isEmpty()
                        ? Optional.empty()
                        : Optional.of(waiting(
                                "waiting for the backup store's settings to reach " + String.join(", ", awaited))));
    }

    private Optional<Step> failure() {
        LoadOrder order = order();
        return pods.stream()
                .flatMap(pod -> report(pod, order)
                        .map(LoadReport::cause)
                        .map(cause -> refused(pod.name() + ": " + cause.code() + ": " + cause.message()))
                        .stream())
                .findFirst();
    }

    private LoadOrder order() {
        return origin().map(this::from)
                .<LoadOrder>map(document -> new LoadOrder.Load(searchName + "/" + Stamp.hash(document), document))
                .orElseGet(this::search);
    }

    private LoadOrder search() {
        var times = new RestoreTimes(wish);
        String ifNone = Founding.word(wish.ifNone());
        // Older nodes refuse a field that they do not know.
        Boolean acceptLoss = Boolean.TRUE.equals(wish.acceptLoss()) ? Boolean.TRUE : null;
        if (wish.at() != null) {
            String at = times.at().map(Times::format).orElse(Restore.LATEST);
            return new LoadOrder.Search(searchName, null, null, at, ifNone, wish.clusterId(), acceptLoss);
        }
        String before = times.before().map(Instant::toString).orElse(null);
        return new LoadOrder.Search(searchName, wish.backup(), before, null, ifNone, wish.clusterId(), acceptLoss);
    }

    /** Nodes that are too old to report the settings of buckets still load those of KVUsers, whose names tell them. */
    private BootstrapDocument from(Origin origin) {
        List<Bucket> stored = reports()
                .filter(report -> report.origin() != null)
                .flatMap(report -> Stream.ofNullable(report.buckets()))
                .findFirst()
                .orElseGet(() -> origin.buckets().stream()
                        .filter(UserRedis::isName)
                        .map(UserRedis::named)
                        .toList());
        return Founding.restoring(plain, spec, stored).from(origin);
    }

    /** Every loading node reports the origin, so {@code latest} keeps its meaning when its finder restarts. */
    private Optional<Origin> origin() {
        return reports().flatMap(report -> Stream.ofNullable(report.origin())).findFirst();
    }

    private Stream<LoadReport> reports() {
        return pods.stream()
                .flatMap(pod -> report(pod).stream())
                .filter(report -> report.name().startsWith(searchName));
    }

    private Stream<LoadReport> current() {
        LoadOrder order = order();
        return pods.stream().flatMap(pod -> report(pod, order).stream());
    }

    private static Optional<LoadReport> report(PodSeen pod, LoadOrder order) {
        return report(pod).filter(report -> report.name().equals(order.name()));
    }

    private static Optional<LoadReport> report(PodSeen pod) {
        return pod.answer().heard().map(NodeReport::restore);
    }

    private static Step waiting(String what) {
        return Step.waiting(STEP, Reason.RESTORING, what);
    }

    private static Step refused(String why) {
        return Step.blocked(STEP, Reason.RESTORE_REFUSED, why);
    }
}
