package dev.kvorum.operator.plan.spec;

import static dev.kvorum.crds.spec.Bucket.DEFAULT;

import dev.kvorum.crds.KVUser;
import dev.kvorum.crds.spec.Security;
import dev.kvorum.crds.spec.Storage;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.crds.user.KVUserSpec;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.observe.Advice;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The KVUser that lets an application into a cluster which is closed only by default. The operator creates it and never
 * changes it, so that its owner can. It lives as long as the volumes, because it may since lead to another bucket.
 */
public final class FirstUser {

    private FirstUser() {}

    public static Step step(Observed seen) {
        boolean isMissing =
                wanted(seen).filter(users -> users.first().isEmpty()).isPresent()
                        && doubt(seen).isEmpty();
        return Step.proceed(
                "create the first user",
                redis(HeldBuckets.of(seen)).filter(_ -> isMissing).stream()
                        .<Action>map(bucket -> new Action.CreateUser(user(seen, bucket.name())))
                        .toList());
    }

    /** A Redis that was added beside the Redis {@code default} has not become the first user's. */
    private static Optional<Bucket> redis(Map<String, Bucket> held) {
        return Optional.ofNullable(held.get(DEFAULT))
                .filter(Bucket::hasDatabases)
                .or(() -> DatabaseMoves.first(held));
    }

    /** A backup has no users. After an undo the application has another bucket, and the old one has stale keys. */
    private static Optional<String> doubt(Observed seen) {
        Map<String, Bucket> held = HeldBuckets.of(seen);
        List<String> candidates = seen.document().map(BootstrapDocument::origin).stream()
                .flatMap(origin -> origin.buckets().stream())
                .filter(name -> !UserRedis.isName(name))
                .flatMap(name -> Optional.ofNullable(held.get(name)).stream())
                .filter(Bucket::hasDatabases)
                .map(Bucket::name)
                .toList();
        return candidates.size() < 2 || wasReady(seen)
                ? Optional.empty()
                : Optional.of(
                        "the backup does not say which Redis the application used (" + String.join(", ", candidates)
                                + "); apply its manifest, or run `kubectl kvorum -n "
                                + seen.cluster().namespace()
                                + " user create " + seen.cluster().firstUser() + " -c "
                                + seen.cluster().name() + " --bucket BUCKET`");
    }

    private static boolean wasReady(Observed seen) {
        return Optional.ofNullable(seen.status()).stream()
                .flatMap(status -> ready(status.conditions()).stream())
                .anyMatch(FirstUser::isTrue);
    }

    /** Keeps a cluster from becoming Ready while that Secret does not work. It makes no Ready cluster unready. */
    public static Optional<Finding> finding(Observed seen) {
        return wanted(seen)
                .filter(_ -> !wasReady(seen) && !HeldBuckets.of(seen).isEmpty())
                .flatMap(users -> users.first()
                        .map(user -> obstacle(seen.cluster(), user))
                        .orElseGet(() -> Optional.of(doubt(seen).orElse("it does not exist yet"))))
                .map(why -> new Finding(
                        ConditionType.UPDATE_AVAILABLE,
                        Reason.USER_WAITS,
                        "waiting for the KVUser " + seen.cluster().firstUser() + ": " + why));
    }

    private static Optional<String> obstacle(ClusterRef cluster, KVUser user) {
        KVUserSpec.Cluster named = user.getSpec().cluster();
        String namespace = Objects.requireNonNullElse(named.namespace(), cluster.namespace());
        if (!named.name().equals(cluster.name()) || !namespace.equals(cluster.namespace())) {
            return Optional.of("it belongs to another cluster; set spec.security.anonymous to false, and"
                    + " create a KVUser with another name");
        }
        Optional<Condition> ready = Optional.ofNullable(user.getStatus()).flatMap(status -> ready(status.conditions()));
        return ready.filter(FirstUser::isTrue).isPresent()
                ? Optional.empty()
                : Optional.of(ready.map(Condition::message).orElse("it has no password yet"));
    }

    /** The KVUsers, if they are known and are to include a first one. */
    private static Optional<Advice.Users> wanted(Observed seen) {
        return seen.advice()
                .users()
                .filter(_ -> Security.of(seen.spec()).anonymous() == null
                        && !ClientPolicy.of(seen).anonymous());
    }

    private static KVUser user(Observed seen, String bucket) {
        ClusterRef cluster = seen.cluster();
        var user = new KVUser();
        user.getMetadata().setNamespace(cluster.namespace());
        user.getMetadata().setName(cluster.firstUser());
        user.getMetadata().setLabels(cluster.labelsOfClaims());
        if (seen.spec().storage().whenDeleted() == Storage.Policy.DELETE) {
            user.getMetadata().setOwnerReferences(List.of(cluster.owner()));
        }
        var named = new KVUserSpec.Cluster(cluster.name(), null);
        var password = new KVUserSpec.Password(null, KVUserSpec.Password.OVERLAP);
        user.setSpec(new KVUserSpec(named, bucket, false, false, null, KVUserSpec.Admin.NONE, null, password, null));
        return user;
    }

    private static Optional<Condition> ready(List<Condition> conditions) {
        return conditions.stream()
                .filter(condition -> condition.type().equals(ConditionType.READY.word()))
                .findFirst();
    }

    private static boolean isTrue(Condition condition) {
        return condition.status().equals("True");
    }
}
