package dev.kvorum.operator.plan.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.spec.Security;
import dev.kvorum.keys.Policy;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.Observed;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Objects;

/**
 * What a cluster is to ask of its clients. Where the spec is silent, a cluster with volumes keeps its policy, so that
 * neither an upgrade locks clients out nor a deleted line lets strangers in. All other clusters are closed.
 */
public record ClientPolicy(boolean requiresTls, boolean anonymous) {

    private static final ClientPolicy CLOSED = new ClientPolicy(true, false);
    private static final ClientPolicy OPEN = new ClientPolicy(false, true);

    public static ClientPolicy of(Observed seen) {
        Security security = Security.of(seen.spec());
        ClientPolicy kept = kept(seen);
        return new ClientPolicy(
                security.tls() == null ? kept.requiresTls : security.tls() == Security.Tls.REQUIRED,
                Objects.requireNonNullElse(security.anonymous(), kept.anonymous));
    }

    /** The CA's Secret may outlive the volumes, so the policy in it says nothing about a new cluster. */
    private static ClientPolicy kept(Observed seen) {
        if (Identity.of(seen) instanceof Identity.Fresh) {
            return CLOSED;
        }
        boolean neverHadKeys =
                !seen.claims().isEmpty() && seen.claims().stream().noneMatch(ClaimSeen::isSecured);
        return seen.keys()
                .stored()
                .map(set -> new ClientPolicy(
                        set.policy().tls() == Policy.Tls.REQUIRED, set.policy().anonymous()))
                .orElse(neverHadKeys ? OPEN : CLOSED);
    }

    /**
     * The spec with its policy written out, to be stored as the last valid one. An operator that is rolled back follows
     * that, and would take a missing {@code security} for an open cluster.
     */
    public static KVClusterSpec spelledOut(Observed seen) {
        ClientPolicy policy = of(seen);
        Security security = Security.of(seen.spec());
        if (policy.isOpen() || (security.tls() != null && security.anonymous() != null)) {
            return seen.spec();
        }
        ObjectNode spec = FollowedSpec.json(seen.spec());
        spec.withObjectProperty("security")
                .put("tls", policy.requiresTls ? "Required" : "Optional")
                .put("anonymous", policy.anonymous);
        return Serialization.unmarshal(spec.toString(), KVClusterSpec.class);
    }

    /** Whether it asks nothing of clients, so that nodes without keys can follow it. */
    public boolean isOpen() {
        return equals(OPEN);
    }
}
