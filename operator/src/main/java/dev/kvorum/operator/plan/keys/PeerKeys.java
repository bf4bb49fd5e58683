package dev.kvorum.operator.plan.keys;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Policy;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Brings in a peer key in three steps: accept it, use it, accept only it. Each step waits until all members report the
 * one before, so no node ever uses a key that another refuses. Leaving plain and replacing a key differ only in that
 * the former waits for the feature level, after which no older node can come back.
 */
final class PeerKeys {

    static final int FEATURE_LEVEL = 8;

    private static final Duration LIFE = Duration.ofDays(90);
    private static final String MADE = "peer-key-made";

    private PeerKeys() {}

    /** The keys of a cluster that has none stored. It starts at step 3, unless it holds data and has spoken plain. */
    static KeySet first(Observed seen) {
        boolean isPlain = !(Identity.of(seen) instanceof Identity.Fresh)
                && seen.claims().stream().noneMatch(ClaimSeen::isSecured);
        List<Integer> accept = isPlain ? List.of(Policy.PLAIN, 1) : List.of(1);
        var policy = new Policy(accept, accept.getFirst(), Policy.Tls.OPTIONAL, true);
        var keys = new Keys(policy, new TreeMap<>(Map.of(1, newKey(seen))), null, List.of());
        return new KeySet(keys, null, null, List.of(), Map.of());
    }

    /** A new cluster that finds the Secret of a former one keeps its CA, but not the step of its peer keys. */
    static KeySet adopted(Observed seen, KeySet stored) {
        boolean isNew = Identity.of(seen) instanceof Identity.Fresh
                && seen.secret(seen.cluster().keysSecret()).isEmpty();
        return isNew && !stored.policy().accept().equals(List.of(1))
                ? at(stored.forgetting(MADE), List.of(1), 1, Map.of(1, newKey(seen)))
                : stored;
    }

    static KeySet next(Observed seen, KeySet present, Instant now) {
        KeySet set = present.time(MADE).isPresent() ? present : made(seen, present, now);
        int newest = set.keys().peers().lastKey();
        if (!Delivery.keyless(seen).isEmpty()) {
            // Otherwise the first updated node would refuse all others.
            return seen.trust().allowsPlain() ? at(set, List.of(Policy.PLAIN, newest), Policy.PLAIN, Map.of()) : set;
        }
        if (!Delivery.isComplete(seen) || awaitsLevel(seen, set)) {
            return set;
        }
        boolean isDue = Request.REPLACE_PEER_KEY.isOpen(seen, set)
                || !UserSecrets.namesNodesOf(
                        seen.cluster(), set.peerCertificates().getLast())
                || !now.isBefore(set.time(MADE).orElseThrow().plus(LIFE));
        return switch (step(set)) {
            case 1 -> at(set, set.policy().accept(), newest, Map.of());
            case 2 -> at(set, List.of(newest), newest, Map.of());
            default ->
                isDue
                        ? made(
                                seen,
                                at(set, List.of(newest, newest + 1), newest, Map.of(newest + 1, newKey(seen))),
                                now)
                        : set;
        };
    }

    static boolean awaitsLevel(Observed seen, KeySet set) {
        return set.policy().use() == Policy.PLAIN
                && seen.reports().noneMatch(node -> node.featureLevel() >= FEATURE_LEVEL);
    }

    static int step(KeySet set) {
        if (set.policy().use() != set.keys().peers().lastKey()) {
            return 1;
        }
        return set.policy().accept().size() > 1 ? 2 : 3;
    }

    static String describe(KeySet set) {
        String verb = List.of("accept", "use", "accept only").get(step(set) - 1);
        return "step " + step(set) + " of 3: nodes " + verb + " peer key "
                + set.keys().peers().lastKey() + (set.policy().use() == Policy.PLAIN ? ", and send plaintext" : "");
    }

    private static KeySet at(KeySet set, List<Integer> accept, int use, Map<Integer, Credential> added) {
        var peers = new TreeMap<>(set.keys().peers());
        peers.putAll(added);
        peers.keySet().retainAll(accept);
        var policy = new Policy(accept, use, set.policy().tls(), set.policy().anonymous());
        return set.with(new Keys(policy, peers, set.keys().doors(), set.keys().clientCas()));
    }

    private static KeySet made(Observed seen, KeySet set, Instant now) {
        return Request.REPLACE_PEER_KEY.answered(seen, set.noting(MADE, now));
    }

    private static Credential newKey(Observed seen) {
        return Issuer.peer(List.of(seen.cluster().host("*"), "localhost"));
    }
}
