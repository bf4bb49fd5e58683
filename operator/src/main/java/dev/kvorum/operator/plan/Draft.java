package dev.kvorum.operator.plan;

import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.FollowedSpec;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * The desired state for one observation, from which {@link Planner} makes the plan. Building its objects is the
 * costliest part of a pass, so a pass keeps its draft unless it learns more.
 */
public final class Draft {

    private final Observed observed;
    private final Site site;
    private final FollowedSpec followed;
    private final Optional<DesiredState> desired;

    Draft(Observed observed, Site site) {
        this.observed = observed;
        this.site = site;
        this.followed = FollowedSpec.of(observed);
        this.desired = followed.isHopeless() ? Optional.empty() : Optional.of(DesiredState.of(followed.seen(), site));
    }

    /**
     * The Kubernetes objects that the KVCluster should have. They are needed before planning, so that those missing
     * from the cache can be looked up at the API server.
     */
    public List<HasMetadata> objects() {
        return desired.map(DesiredState::objects).orElse(List.of());
    }

    /** The draft for a later observation of the same pass. */
    public Draft after(Observed later) {
        return later.equals(observed) ? this : new Draft(later, site);
    }

    /** The observed state with the valid spec that the operator follows; empty if there is none. */
    public Optional<Observed> valid() {
        return desired.map(_ -> followed.seen());
    }

    FollowedSpec followed() {
        return followed;
    }

    /** Empty if the spec is invalid and no earlier, valid one is known. */
    Optional<DesiredState> desired() {
        return desired;
    }
}
