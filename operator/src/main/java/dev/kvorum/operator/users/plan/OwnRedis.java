package dev.kvorum.operator.users.plan;

import dev.kvorum.crds.KVUser;
import dev.kvorum.crds.spec.Bucket;
import dev.kvorum.crds.spec.Security;
import dev.kvorum.crds.user.KVUserSpec;
import dev.kvorum.crds.user.KVUserSpec.Access;
import dev.kvorum.crds.user.KVUserSpec.Right;
import dev.kvorum.operator.plan.spec.UserRedis;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code spec.redis} of a KVUser means for its buckets and rights. */
public final class OwnRedis {

    private OwnRedis() {}

    /** The Redis buckets that these KVUsers of one cluster ask for, and that its spec lets them have. */
    public static Set<String> claimed(List<KVUser> users, List<Security.UserNamespace> grants) {
        return users.stream()
                .filter(user -> user.getSpec().redis())
                .filter(user ->
                        Admission.isLocal(user) || isGranted(user.getMetadata().getNamespace(), grants))
                .map(OwnRedis::defaultBucket)
                .collect(Collectors.toSet());
    }

    static boolean isGranted(String namespace, List<Security.UserNamespace> grants) {
        return grants.stream().anyMatch(grant -> grant.name().equals(namespace) && grant.redis());
    }

    /** The CRD lets a KVUser name no default bucket only if it has its own Redis, or rights on the cluster's. */
    static String defaultBucket(KVUser user) {
        KVUserSpec spec = user.getSpec();
        return spec.redis()
                ? UserRedis.nameFor(Admission.name(user))
                : Objects.requireNonNullElse(spec.defaultBucket(), Bucket.CLUSTER_REDIS);
    }

    /** The rights that are listed, and those on the default bucket if it is the user's own or there is no list. */
    static List<Right> askedRights(KVUser user) {
        List<Right> listed = user.getSpec().rights();
        var onDefault = new Right(defaultBucket(user), null, List.of(Access.READ, Access.WRITE));
        if (listed == null) {
            return List.of(onDefault);
        }
        return user.getSpec().redis()
                ? Stream.concat(Stream.of(onDefault), listed.stream())
                        .distinct()
                        .toList()
                : listed;
    }
}
