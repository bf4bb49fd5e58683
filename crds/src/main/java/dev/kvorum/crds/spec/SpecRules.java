package dev.kvorum.crds.spec;

import dev.kvorum.crds.backup.BackupRules;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates a spec in the operator. It repeats the CEL rules that the CRD applies to new objects, and adds rules that
 * CEL cannot express.
 *
 * <p>The rules are repeated because the installed CRD may be older than the operator, and accept specs on which the
 * operator must not act. Tests check that this class and the CRD refuse the same examples.
 */
public final class SpecRules {

    static final String UNEQUAL_IN_AUTO = "spec.autoscaling.mode is Auto, but the pools differ in nodeWeight; give"
            + " all the same nodeWeight, or set the mode to Recommend";

    /** Matches any Kubernetes quantity. Amounts below one byte are refused later, by their value. */
    private static final String MEMORY =
            "[+]?([0-9]+([.][0-9]*)?|[.][0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]{1,2})?";

    private final KVClusterSpec spec;
    private final List<String> broken = new ArrayList<>();

    private SpecRules(KVClusterSpec spec) {
        this.spec = spec;
    }

    /**
     * One message for each rule that the spec breaks, naming the field, its value and the remedy. Empty for a valid
     * spec.
     */
    public static List<String> broken(KVClusterSpec spec) {
        var rules = new SpecRules(spec);
        rules.judgeSize();
        rules.judgeLevels();
        rules.judgeBuckets();
        spec.zones().forEach(rules::judgePool);
        rules.judgeStorage();
        rules.judgeAmounts();
        rules.judgeAutoscaling();
        rules.judgeNodeWeights();
        rules.judgeRest();
        rules.judgePods();
        rules.judgeSecurity();
        rules.broken.addAll(RedisRules.broken(spec));
        rules.broken.addAll(ServiceRules.broken(spec));
        rules.broken.addAll(BackupRules.broken(spec.backup(), spec.restore()));
        rules.broken.addAll(SchemaLimits.broken(spec));
        return rules.broken;
    }

    private void judgeSize() {
        List<String> zones = spec.zones().stream().map(Zone::name).toList();
        unless(!zones.isEmpty(), "spec.zones is empty; name at least one zone");
        unless(
                spec.replicas() >= Math.max(zones.size(), factor()),
                "spec.replicas is " + spec.replicas() + "; set it to at least the factor, " + factor()
                        + ", and the number of zones, " + zones.size());
        unless(isDistinct(zones), "spec.zones names a zone twice; give every zone a name of its own");
        unless(
                zones.stream().allMatch(zone -> zone.matches(Syntax.NAME)),
                "spec.zones has an invalid name; use lower-case letters, digits and \"-\"");
        unless(
                spec.zones().stream().allMatch(zone -> areLabels(zone.nodeSelector())),
                "spec.zones has a nodeSelector with an invalid label; use letters, digits, \"-\", \"_\" and \".\"");
        unless(
                spec.shards() >= 1 && Integer.bitCount(spec.shards()) == 1,
                "spec.shards is " + spec.shards() + ", not a power of two; use 256");
    }

    private void judgeLevels() {
        unless(
                isLevel(spec.replication().read()),
                "spec.replication.read is " + text(spec.replication().read())
                        + "; use one, quorum, all or a number up to " + factor());
        unless(
                isLevel(spec.replication().write()),
                "spec.replication.write is " + text(spec.replication().write())
                        + "; use one, quorum, all or a number up to " + factor());
    }

    private void judgeBuckets() {
        List<String> names = spec.buckets().stream().map(Bucket::name).toList();
        unless(isDistinct(names), "spec.buckets names a bucket twice; give every bucket a name of its own");
        unless(
                names.stream().allMatch(name -> name.matches("[a-z0-9-]+")),
                "spec.buckets has a bad name; use only lower-case letters, digits and \"-\"");
        unless(
                isDistinct(spec.buckets().stream()
                        .map(Bucket::database)
                        .filter(Objects::nonNull)
                        .toList()),
                "spec.buckets has a database number twice; give every bucket a number of its own, or none");
        spec.buckets().forEach(this::judgeBucket);
        spec.buckets().forEach(this::judgeNeedOfLeader);
        spec.buckets().forEach(this::judgeCache);
        spec.buckets().forEach(this::judgeConfig);
        spec.buckets().stream()
                .filter(bucket -> bucket.mode() == Bucket.Mode.LEADER)
                .forEach(this::judgeLeaderBucket);
    }

    private void judgeNeedOfLeader(Bucket bucket) {
        unless(
                bucket.mode() == Bucket.Mode.LEADER || !Boolean.TRUE.equals(bucket.oneSlot()),
                "bucket " + bucket.name() + " has oneSlot: true; add mode: leader");
        unless(
                bucket.mode() == Bucket.Mode.LEADER
                        || Objects.requireNonNullElse(bucket.maxPairBytes(), 0) <= Bucket.MAX_QUORUM_PAIR_BYTES,
                "bucket " + bucket.name() + " has maxPairBytes above " + Bucket.MAX_QUORUM_PAIR_BYTES
                        + "; lower it, or use a bucket with mode: leader");
    }

    private void judgeConfig(Bucket bucket) {
        unless(
                bucket.config() == null || bucket.config().isValid(),
                "bucket " + bucket.name() + " has a value in config that its setting does not allow; see"
                        + " `kubectl explain kvc.spec.buckets.config`");
    }

    private void judgeCache(Bucket bucket) {
        String size = bucket.maxBytes();
        unless(
                size != null || bucket.evictionPolicy() == null,
                "bucket " + bucket.name() + " has an evictionPolicy; add maxBytes");
        unless(
                size == null
                        || (size.matches(Storage.SIZE)
                                && isAtMost(Bucket.LEAST_MAX_BYTES, size)
                                && isAtMost(size, Bucket.HIGHEST_MAX_BYTES)),
                "bucket " + bucket.name() + " has maxBytes " + size + "; use bytes with a unit, from "
                        + Bucket.LEAST_MAX_BYTES + " to " + Bucket.HIGHEST_MAX_BYTES);
    }

    private static boolean isAtMost(String size, String most) {
        return amount(new IntOrString(size)).compareTo(amount(new IntOrString(most))) <= 0;
    }

    private void judgeLeaderBucket(Bucket bucket) {
        boolean hasQuorums = Stream.of(bucket.read(), bucket.write())
                .allMatch(level -> level == null || text(level).equals("quorum"));
        unless(
                hasQuorums && !bucket.sloppy() && bucket.conflict() != Bucket.Conflict.LWW,
                "bucket " + bucket.name() + " has mode: leader, which excludes conflict: lww, sloppy: true and levels"
                        + " other than quorum; remove them");
    }

    private void judgeBucket(Bucket bucket) {
        IntOrString read =
                Objects.requireNonNullElse(bucket.read(), spec.replication().read());
        IntOrString write =
                Objects.requireNonNullElse(bucket.write(), spec.replication().write());
        unless(
                isLevel(read) && isLevel(write),
                "bucket " + bucket.name() + " has levels read " + text(read) + ", write " + text(write)
                        + "; use one, quorum, all or a number up to " + factor());
        unless(
                !bucket.sloppy() || bucket.conflict() != Bucket.Conflict.LWW,
                "bucket " + bucket.name() + " has sloppy: true with conflict: lww; set sloppy to false");
        unless(
                switch (bucket.conflict()) {
                    case SIBLINGS -> true;
                    case LWW -> isMajority(write);
                },
                "bucket " + bucket.name() + " has conflict: lww with write " + text(write) + "; use quorum");
    }

    private void judgePool(Zone pool) {
        String path = "spec.zones[" + pool.name() + "]";
        unless(
                pool.inZone() == null || pool.inZone().matches(Syntax.NAME),
                path + ".inZone is " + pool.inZone() + "; use lower-case letters, digits and \"-\"");
        judgeVolume(path + ".storage", pool.sizeOr(Storage.SMALLEST), pool.storageClassOr(null));
        judgeResources(path + ".resources", pool.resourcesOr(Resources.DEFAULT));
    }

    private void judgeStorage() {
        Storage storage = spec.storage();
        judgeVolume("spec.storage", storage.size(), storage.storageClassName());
        if (storage.autoGrow() != null && storage.size().matches(Storage.SIZE)) {
            judgeBytes("spec.storage.autoGrow.maxSize", storage.autoGrow().maxSize(), storage.size());
        }
    }

    private void judgeVolume(String path, String size, @Nullable String storageClass) {
        judgeBytes(path + ".size", size, Storage.SMALLEST);
        unless(
                storageClass == null || Syntax.isSubdomain(storageClass),
                path + ".storageClassName is " + storageClass + "; use lower-case letters, digits, \"-\" and \".\"");
    }

    private void judgeBytes(String path, @Nullable String size, String least) {
        unless(
                size != null && size.matches(Storage.SIZE) && isAtMost(least, size),
                path + " is " + size + "; use bytes with a unit, at least " + least);
    }

    private void judgeAmounts() {
        judgeResources("spec.resources", spec.resources());
        unless(
                text(spec.rebalance().bytesPerSecondPerNode()).matches("[1-9][0-9]{0,9}(Ki|Mi|Gi)?"),
                "spec.rebalance.bytesPerSecondPerNode is "
                        + text(spec.rebalance().bytesPerSecondPerNode()) + "; use bytes such as 50Mi");
        unless(
                text(spec.replaceAfter()).matches("0|[1-9][0-9]{0,4}[smhd]"),
                "spec.replaceAfter is " + text(spec.replaceAfter()) + "; use a duration such as 30m, or 0 for never");
    }

    private void judgeResources(String path, Resources resources) {
        for (Resources.Amounts amounts : List.of(resources.requests(), resources.limits())) {
            judgeAmount(amounts.cpu(), Resources.Amounts.CPU, path + " has cpu", "cores such as 2, 0.5 or 500m");
            judgeAmount(amounts.memory(), MEMORY, path + " has memory", "bytes with a unit, such as 1Gi");
        }
        judgeLimit(path, "cpu", resources.requests().cpu(), resources.limits().cpu());
        judgeLimit(
                path,
                "memory",
                resources.requests().memory(),
                resources.limits().memory());
    }

    private void judgeAmount(@Nullable IntOrString amount, String form, String what, String remedy) {
        unless(
                amount == null || (isAmount(amount, form) && (!form.equals(MEMORY) || isAByte(amount))),
                what + " " + (amount == null ? "" : text(amount)) + "; use " + remedy);
    }

    private void judgeLimit(String path, String what, @Nullable IntOrString request, @Nullable IntOrString limit) {
        if (request != null && limit != null && isAmount(request, MEMORY) && isAmount(limit, MEMORY)) {
            unless(
                    amount(request).compareTo(amount(limit)) <= 0,
                    path + ".requests." + what + " is " + text(request) + ", above limits." + what + " " + text(limit)
                            + "; raise the limit or lower the request");
        }
    }

    private void judgeAutoscaling() {
        Autoscaling scaling = spec.autoscaling();
        boolean ranged = scaling.minReplicas() != null && scaling.maxReplicas() != null;
        boolean aimed = !scaling.targets().equals(Autoscaling.Targets.NONE);
        unless(
                switch (scaling.mode()) {
                    case OFF, RECOMMEND -> true;
                    case AUTO -> ranged && aimed;
                },
                "spec.autoscaling.mode is Auto; set minReplicas, maxReplicas and at least one target");
        unless(
                scaling.minReplicas() == null || scaling.minReplicas() >= factor(),
                "spec.autoscaling.minReplicas is " + scaling.minReplicas() + "; raise it to the factor, " + factor());
        if (scaling.minReplicas() != null && scaling.maxReplicas() != null) {
            int round = spec.domains().size() == factor() ? factor() : 1;
            unless(
                    (scaling.minReplicas() + round - 1) / round <= scaling.maxReplicas() / round,
                    "spec.autoscaling allows no size between " + scaling.minReplicas() + " and " + scaling.maxReplicas()
                            + " in rounds of " + round + "; raise maxReplicas");
        }
    }

    private void judgeNodeWeights() {
        long weights = spec.zones().stream().map(Zone::weightOfNode).distinct().count();
        unless(spec.autoscaling().mode() != Autoscaling.Mode.AUTO || weights <= 1, UNEQUAL_IN_AUTO);
    }

    private void judgeRest() {
        unless(
                spec.config().keySet().stream().allMatch(key -> key.matches("[a-z][A-Za-z0-9]{0,62}"))
                        && spec.config().keySet().stream().noneMatch(SpecRules::isReserved),
                "spec.config has a key that is not a node setting, or that the operator sets itself; remove it");
        unless(
                Stream.concat(spec.clients().from().stream(), spec.monitoring().from().stream())
                        .allMatch(peer -> (peer.ipBlock() != null)
                                != (peer.podSelector() != null || peer.namespaceSelector() != null)),
                "a peer in a from list is both ipBlock and selector, or neither; use one");
        unless(
                Stream.concat(spec.clients().from().stream(), spec.monitoring().from().stream())
                        .allMatch(SpecRules::canBeWritten),
                "a peer in a from list has a bad label or block of addresses; use blocks such as 10.0.0.0/8");
    }

    private void judgeSecurity() {
        Security security = Security.of(spec);
        unless(
                Stream.of(security.certificateSecret(), security.clientCaSecret())
                        .allMatch(name -> name == null || Syntax.isSubdomain(name)),
                "spec.security names a Secret with a bad name; use lower-case letters, digits, \"-\" and \".\"");
        List<String> namespaces = security.userNamespaces().stream()
                .map(Security.UserNamespace::name)
                .toList();
        unless(
                isDistinct(namespaces)
                        && namespaces.stream().allMatch(name -> name != null && name.matches(Syntax.NAME)),
                "spec.security.userNamespaces has a bad name, or one name twice; list each namespace once");
    }

    private void judgePods() {
        PodSettings pod = spec.pod();
        unless(
                (pod.priorityClassName() == null || Syntax.isSubdomain(pod.priorityClassName()))
                        && pod.imagePullSecrets().stream().allMatch(Syntax::isSubdomain),
                "spec.pod names a priority class or a pull secret with a bad name; use lower-case letters, digits,"
                        + " \"-\" and \".\"");
        unless(
                Syntax.areLabels(pod.labels())
                        && pod.labels().keySet().stream()
                                .noneMatch(
                                        key -> key.startsWith("kvorum.dev/") || key.startsWith("app.kubernetes.io/")),
                "spec.pod.labels has a label that is invalid or reserved for the operator; change or remove it");
        pod.tolerations().forEach(this::judgeToleration);
        List<String> variables =
                pod.env().stream().map(PodSettings.Variable::name).toList();
        unless(isDistinct(variables), "spec.pod.env names a variable twice; keep one");
        variables.forEach(name -> unless(
                name != null
                        && name.matches(PodSettings.Variable.NAME)
                        && !name.matches("KVORUM_.*|KV_NODE_KEYS|KV_NODE_STORE_.*"),
                "spec.pod.env has " + name + ", which is invalid or reserved for the operator;"
                        + " remove it, and put node settings into spec.config"));
    }

    private void judgeToleration(PodSettings.Toleration toleration) {
        boolean everyValue = "Exists".equals(toleration.operator());
        unless(
                toleration.operator() == null
                        || everyValue
                        || toleration.operator().equals("Equal"),
                "a toleration has the operator " + toleration.operator() + "; use Equal or Exists");
        unless(
                toleration.effect() == null
                        || List.of("NoSchedule", "PreferNoSchedule", "NoExecute")
                                .contains(toleration.effect()),
                "a toleration has the effect " + toleration.effect()
                        + "; use NoSchedule, PreferNoSchedule or NoExecute");
        unless(
                !everyValue || isEmpty(toleration.value()),
                "a toleration has operator Exists and the value " + toleration.value() + "; remove one of them");
        unless(everyValue || !isEmpty(toleration.key()), "a toleration has no key; name one, or use operator Exists");
        unless(
                toleration.tolerationSeconds() == null || "NoExecute".equals(toleration.effect()),
                "a toleration has tolerationSeconds without effect NoExecute; set that effect");
    }

    private static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }

    private static boolean canBeWritten(PolicyPeer peer) {
        return Stream.of(Optional.ofNullable(peer.podSelector()), Optional.ofNullable(peer.namespaceSelector()))
                        .flatMap(Optional::stream)
                        .allMatch(labels -> Syntax.areLabels(labels.matchLabels()))
                && (peer.ipBlock() == null
                        || (Syntax.isCidr(peer.ipBlock().cidr())
                                && peer.ipBlock().except().stream().allMatch(Syntax::isCidr)));
    }

    private static boolean areLabels(@Nullable Map<String, String> labels) {
        return labels == null || Syntax.areLabels(labels);
    }

    private static boolean isReserved(String key) {
        return List.of("name", "zone", "dataDir", "bindHost", "advertiseHost", "adminTokenFile")
                        .contains(key)
                || List.of("httpPort", "respPort", "peerPort", "membershipPort", "adminPort", "endpointPort")
                        .contains(key);
    }

    private int factor() {
        return spec.replication().factor();
    }

    private boolean isLevel(IntOrString level) {
        return level.getIntVal() == null
                ? List.of("one", "quorum", "all").contains(text(level))
                : level.getIntVal() >= 1 && level.getIntVal() <= factor();
    }

    private boolean isMajority(IntOrString write) {
        return switch (text(write)) {
            case "quorum", "all" -> true;
            case "one" -> factor() == 1;
            default -> write.getIntVal() != null && write.getIntVal() * 2 > factor();
        };
    }

    private static boolean isAByte(IntOrString amount) {
        return amount(amount).compareTo(BigDecimal.ONE) >= 0;
    }

    private static boolean isAmount(IntOrString amount, String form) {
        return text(amount).matches(form);
    }

    private static BigDecimal amount(IntOrString amount) {
        return Quantity.getAmountInBytes(new Quantity(text(amount)));
    }

    private static boolean isDistinct(List<?> names) {
        return names.stream().distinct().count() == names.size();
    }

    private static String text(IntOrString value) {
        return String.valueOf(value.getValue());
    }

    private void unless(boolean holds, String message) {
        if (!holds) {
            broken.add(message);
        }
    }
}
