package dev.kvorum.operator.users.plan;

import dev.kvorum.crds.KVUser;
import dev.kvorum.crds.user.KVUserSpec;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.node.UserReport;
import dev.kvorum.operator.plan.spec.UserRedis;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says who may be a user of a cluster, and with which rights. What a KVUser asks beyond that is left out and reported,
 * so that the rest of its spec, which may take rights away, still applies.
 */
public record Admission(ClusterSeen cluster, NodeUsers nodes) {

    private static final String MARK = "kvuser/";

    /**
     * Marks a user whose default bucket is its own sharded Redis. A rollback of the CRD to 0.3.0 drops {@code
     * spec.shardedRedis}, and that operator would move the user to the cluster's Redis if it recognised the mark.
     */
    private static final String SHARDED_MARK = "sharded-" + MARK;

    /** The name by which the cluster knows a KVUser. Neither namespaces nor KVUsers have a dot in theirs. */
    public static String name(KVUser user) {
        return (isLocal(user) ? "" : user.getMetadata().getNamespace() + ".")
                + user.getMetadata().getName();
    }

    /** The order in which KVUsers get a password or a certificate name that several ask for. */
    public Comparator<KVUser> precedence() {
        return Comparator.comparing((KVUser user) -> !isLocal(user))
                .thenComparing(user -> user.getMetadata().getCreationTimestamp())
                .thenComparing(Admission::name);
    }

    /** Why this KVUser gets no user at all. No Secret is read or written for it. */
    public Optional<Verdict> denial(KVUser user) {
        String bucket = OwnRedis.defaultBucket(user);
        return isGranted(name(user), bucket) ? Optional.empty() : Optional.of(notGranted(user, bucket));
    }

    /**
     * The operator's users whose KVUser is gone or denied.
     *
     * @param isKnown whether {@code users} has all of a namespace; nothing is concluded about other namespaces
     */
    public List<String> unwanted(List<KVUser> users, Predicate<String> isKnown) {
        Set<String> wanted = users.stream()
                .filter(user -> denial(user).isEmpty())
                .map(Admission::name)
                .collect(Collectors.toSet());
        return removable()
                .filter(held -> isKnown.test(namespace(held.name())) && !wanted.contains(held.name()))
                .map(UserReport::name)
                .toList();
    }

    /**
     * The operator's users that still have a right that is not granted, or the password of a deleted KVUser of the same
     * name. Without their removal, a namespace could keep its former rights by a KVUser that cannot be applied.
     */
    public List<String> overreaching(List<KVUser> users) {
        Set<String> inherited =
                users.stream().filter(this::isInherited).map(Admission::name).collect(Collectors.toSet());
        return removable()
                .filter(held -> inherited.contains(held.name())
                        || !held.rights().stream().allMatch(right -> isGranted(held.name(), right.bucket())))
                .map(UserReport::name)
                .toList();
    }

    Optional<UserReport> stored(KVUser user) {
        return Optional.ofNullable(nodes.stored().get(name(user)));
    }

    /** One of the user's own Redis buckets, if it must be created first. */
    Optional<Bucket> missingRedis(KVUser user) {
        return OwnRedis.buckets(user)
                .filter(bucket -> !cluster.buckets().contains(bucket) && isGranted(name(user), bucket))
                .findFirst()
                .filter(_ -> !isNameTaken(user) && hiddenKeys(user).isEmpty())
                .map(UserRedis::named);
    }

    /** Why the user is neither created nor changed, although the cluster would take changes. */
    Optional<Verdict> hindrance(KVUser user) {
        if (isNameTaken(user)) {
            return Optional.of(UserReason.NAME_TAKEN.because("the user " + name(user)
                    + " was created through the admin API; delete it there, or use another name"));
        }
        return hiddenKeys(user).or(() -> lack(user, OwnRedis.defaultBucket(user)));
    }

    /**
     * Why the user does not move into or out of its own Redis. Unlike a changed {@code defaultBucket}, a changed
     * flag does not look like a move to other keys. The CRD cannot refuse it, because the KVUser may
     * have been deleted and created again.
     */
    private Optional<Verdict> hiddenKeys(KVUser user) {
        String sharded = UserRedis.shardedNameFor(name(user));
        boolean hasSharded = cluster.buckets().contains(sharded);
        boolean hasSingle = cluster.buckets().contains(UserRedis.nameFor(name(user)));
        Optional<UserReport> present = stored(user).filter(_ -> !isInherited(user));
        if (OwnRedis.isShardedDefault(user)) {
            boolean isElsewhere = present.map(held -> !mayUse(held, sharded)).orElse(hasSingle && !hasSharded);
            return Optional.of(UserReason.KEYS_ELSEWHERE.because("spec.shardedRedis would hide the user's present"
                            + " keys; set its former redis or defaultBucket beside it, copy the keys, and then remove"
                            + " that field"))
                    .filter(_ -> isElsewhere);
        }
        String single = UserRedis.nameFor(name(user));
        if (user.getSpec().redis()
                && !hasSharded
                && present.filter(held -> !mayUse(held, single)).isPresent()) {
            return Optional.of(UserReason.KEYS_ELSEWHERE.because("spec.redis would hide the user's present keys; set"
                    + " its former defaultBucket again. To begin with an empty Redis, create another KVUser"));
        }
        boolean isInSharded = present.map(held -> hasMark(held, SHARDED_MARK))
                .orElse(user.getSpec().redis() && hasSharded && !hasSingle);
        return Optional.of(UserReason.KEYS_ELSEWHERE.because("the spec would hide the user's keys in its sharded Redis "
                        + sharded + "; set shardedRedis: true without redis, or name another defaultBucket"))
                .filter(_ -> isInSharded && user.getSpec().defaultBucket() == null);
    }

    private static boolean mayUse(UserReport held, String bucket) {
        return held.rights().stream().map(KVUserSpec.Right::bucket).anyMatch(bucket::equals);
    }

    /** The user to store. The password of a deleted KVUser of the same name gets no overlap. */
    UserDocument document(KVUser user, String password, Duration overlap) {
        KVUserSpec spec = user.getSpec();
        return new UserDocument(
                (OwnRedis.isShardedDefault(user) ? SHARDED_MARK : MARK)
                        + user.getMetadata().getUid(),
                OwnRedis.defaultBucket(user),
                OwnRedis.askedRights(user).stream()
                        .filter(right -> lack(user, right.bucket()).isEmpty())
                        .toList(),
                isLocal(user) ? spec.admin() : KVUserSpec.Admin.NONE,
                spec.requestsPerSecondPerNode(),
                isCertificateTaken(user) ? null : spec.certificateName(),
                password,
                isInherited(user) ? 0 : overlap.toMillis());
    }

    /** The first thing that the KVUser asks for and its {@link #document} leaves out. */
    Optional<Verdict> omission(KVUser user) {
        if (!isLocal(user) && user.getSpec().admin() != KVUserSpec.Admin.NONE) {
            return Optional.of(UserReason.NOT_GRANTED.because(
                    "a user from another namespace cannot have an admin role; remove spec.admin"));
        }
        if (isCertificateTaken(user)) {
            return Optional.of(UserReason.CERTIFICATE_NAME_TAKEN.because(
                    "another user has this spec.certificateName, so this one can authenticate only by password"));
        }
        return OwnRedis.askedRights(user).stream()
                .flatMap(right -> lack(user, right.bucket()).stream())
                .findFirst();
    }

    private Optional<Verdict> lack(KVUser user, String bucket) {
        if (!isGranted(name(user), bucket)) {
            return Optional.of(notGranted(user, bucket));
        }
        // While no node answers, no bucket is known.
        return cluster.buckets().isEmpty() || cluster.buckets().contains(bucket)
                ? Optional.empty()
                : Optional.of(UserReason.BUCKET_MISSING.because("the cluster has no bucket " + bucket
                        + "; name one that `kvorum bucket list` shows, or add it to spec.buckets of the KVCluster"));
    }

    private static Verdict notGranted(KVUser user, String bucket) {
        String lacking = UserRedis.isOf(name(user), bucket) ? "have redis: true" : "list the bucket " + bucket;
        return UserReason.NOT_GRANTED.because("spec.security.userNamespaces of the KVCluster does not " + lacking
                + " for the namespace " + user.getMetadata().getNamespace());
    }

    private boolean isNameTaken(KVUser user) {
        return stored(user).filter(held -> !isMarked(held)).isPresent();
    }

    private boolean isCertificateTaken(KVUser user) {
        String wanted = user.getSpec().certificateName();
        return wanted != null
                && nodes.stored().values().stream()
                        .anyMatch(other -> wanted.equalsIgnoreCase(other.certificateName())
                                && !other.name().equals(name(user)));
    }

    private boolean isGranted(String user, String bucket) {
        String namespace = namespace(user);
        return namespace.equals(cluster.ref().namespace())
                || (OwnRedis.isGranted(namespace, cluster.grants()) && UserRedis.isOf(user, bucket))
                || cluster.grants().stream()
                        .anyMatch(grant -> grant.name().equals(namespace)
                                && grant.buckets().contains(bucket));
    }

    private boolean isInherited(KVUser user) {
        String mark = MARK + user.getMetadata().getUid();
        return stored(user)
                .filter(held -> held.owner() == null || !held.owner().endsWith(mark))
                .isPresent();
    }

    static boolean isLocal(KVUser user) {
        String ofCluster = user.getSpec().cluster().namespace();
        return ofCluster == null || ofCluster.equals(user.getMetadata().getNamespace());
    }

    private String namespace(String user) {
        int dot = user.indexOf('.');
        return dot < 0 ? cluster.ref().namespace() : user.substring(0, dot);
    }

    private Stream<UserReport> removable() {
        return nodes.obstacle().isPresent()
                ? Stream.empty()
                : nodes.stored().values().stream().filter(Admission::isMarked);
    }

    private static boolean isMarked(UserReport held) {
        return hasMark(held, MARK) || hasMark(held, SHARDED_MARK);
    }

    private static boolean hasMark(UserReport held, String mark) {
        return held.owner() != null && held.owner().startsWith(mark);
    }
}
