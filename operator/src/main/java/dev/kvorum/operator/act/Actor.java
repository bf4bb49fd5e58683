package dev.kvorum.operator.act;

import static dev.kvorum.operator.act.ActionEvents.name;

import dev.kvorum.crds.KVUser;
import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.AdminSecret;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.LoadOrder;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.node.Sessions;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * Carries out the planned actions of one pass, in order, while this operator is the leader. It stops at the first
 * action that fails, and the next pass plans again. As an exception, it goes on with the later actions if a node
 * refuses a setting, a bucket or a scaling request.
 */
@Singleton
public class Actor {

    private static final Logger LOG = Logger.getLogger(Actor.class);
    private static final int TOKEN_BYTES = 32;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int INVALID = 422;
    private static final int TOO_MANY = 429;

    /**
     * HTTP codes of a refused eviction that do not fail the pass. The pod is gone, was replaced, or is protected by the
     * disruption budget until another pod is back. A later pass tries again.
     */
    private static final Set<Integer> IN_ITS_TIME = Set.of(NOT_FOUND, CONFLICT, TOO_MANY);

    private final Api api;
    private final NodeAdmin nodes;
    private final OperatorSettings settings;
    private final Sessions sessions;
    private final Fence fence;
    private final SecureRandom random = new SecureRandom();

    @Inject
    public Actor(Api api, NodeAdmin nodes, OperatorSettings settings, Sessions sessions, Fence fence) {
        this.api = api;
        this.nodes = nodes;
        this.settings = settings;
        this.sessions = sessions;
        this.fence = fence;
    }

    public Outcome perform(List<Action> actions, Observed seen) {
        ActionEvents done = new ActionEvents();
        var applier = new Applier(api, done);
        Optional<Finding> failure = Optional.empty();
        for (Action action : actions) {
            try {
                perform(action, seen, applier);
                done.note(action);
            } catch (KubernetesClientException e) {
                if (action instanceof Action.Evict && IN_ITS_TIME.contains(e.getCode())) {
                    continue;
                }
                String why = name(action) + ": " + ServerWords.of(e);
                failure = Optional.of(new Finding(ConditionType.DEGRADED, Reason.API_REFUSED, why));
                if (!action.isDispensable()) {
                    break;
                }
            } catch (NodeAdminException e) {
                failure = e.isUntimely() || awaitsUpdate(action, e) ? failure : Optional.of(refused(action, seen, e));
                if (!stopsNothingElse(action, e)) {
                    break;
                }
            }
        }
        return new Outcome(done.all(), failure);
    }

    /** Only an attempt shows whether all nodes know a kind of bucket. Until they do, the plan says that it waits. */
    private static boolean awaitsUpdate(Action action, NodeAdminException e) {
        return action instanceof Action.DeclareBucket declare
                && declare.bucket().awaitedLevel() > 0
                && e.isTooOldForBucket();
    }

    /**
     * Whether the later actions still run although a node has failed this one. For example, old nodes refuse a bucket
     * setting that they do not know. That must not hold up the restarts that update these nodes.
     */
    private static boolean stopsNothingElse(Action action, NodeAdminException e) {
        return action instanceof Action.ChangeSettings
                || (action instanceof Action.Replace && !e.isSuperseded() && !e.isSessionUnknown())
                || action instanceof Action.Join
                || action instanceof Action.Drain
                || ((action instanceof Action.DeclareBucket
                                || action instanceof Action.Order
                                || action instanceof Action.GiveUp)
                        && e.isRefusal()
                        && !e.isSuperseded()
                        && !e.isSessionUnknown());
    }

    private Finding refused(Action action, Observed seen, NodeAdminException e) {
        String why = name(action) + ": " + e.getMessage();
        if (e.isSuperseded()) {
            sessions.superseded(clusterId(seen), why);
            LOG.errorf(
                    "another operator has taken over cluster %s, so this one stops managing it: %s",
                    clusterId(seen), why);
            return new Finding(ConditionType.DEGRADED, Reason.SESSION_SUPERSEDED, why);
        }
        if (e.isSessionUnknown()) {
            sessions.forgotten(clusterId(seen));
            return new Finding(ConditionType.PROGRESSING, Reason.AUTHORITY_SILENT, why);
        }
        return unmet(action, why, e);
    }

    private static Finding unmet(Action action, String why, NodeAdminException e) {
        if (action instanceof Action.Replace replace) {
            return new Finding(
                    ConditionType.DEGRADED, Reason.NODE_GONE, replace.pod() + " is not replaced: " + e.getMessage());
        }
        if (action instanceof Action.ChangeSettings) {
            return e.isRefusal()
                    ? new Finding(ConditionType.DEGRADED, Reason.SETTING_REFUSED, why)
                    : new Finding(ConditionType.PROGRESSING, Reason.SETTINGS_WAIT, why);
        }
        boolean isFounding =
                action instanceof Action.Found || action instanceof Action.Load || action instanceof Action.Join;
        if ((action instanceof Action.Found || action instanceof Action.Load) && e.isTooOldForBucket()) {
            return new Finding(
                    ConditionType.DEGRADED,
                    Reason.FOUNDING_REFUSED,
                    "the nodes are too old for a bucket of the spec, such as a sharded Redis; update spec.image (" + why
                            + ")");
        }
        if (action instanceof Action.Load load
                && load.order() instanceof LoadOrder.Search search
                && (search.at() != null || search.clusterId() != null || search.acceptLoss() != null)
                && e.isRefusal()) {
            return new Finding(
                    ConditionType.DEGRADED,
                    Reason.RESTORE_REFUSED,
                    "spec.restore.at needs nodes of 0.4.0 or later, and clusterId and acceptLoss those of 0.5.0;"
                            + " check spec.image (" + why + ")");
        }
        if (e.isRefusal()) {
            return new Finding(
                    ConditionType.DEGRADED, isFounding ? Reason.FOUNDING_REFUSED : Reason.AUTHORITY_REFUSED, why);
        }
        return new Finding(
                ConditionType.PROGRESSING, isFounding ? Reason.NODES_STARTING : Reason.AUTHORITY_SILENT, why);
    }

    private void perform(Action action, Observed seen, Applier applier) {
        switch (action) {
            case Action.Create(HasMetadata object) -> applier.create(object);
            case Action.CreateSecret(Secret secret, var _) -> create(secret, seen.cluster());
            case Action.CreateUser(KVUser user) -> create(user);
            case Action.ChangeSecret change -> api.overwrite(change.patch());
            case Action.Touch(Pod patch) -> touch(patch);
            case Action.Repair repair -> applier.repair(repair, seen);
            case Action.Remove remove -> remove(remove.object());
            case Action.Evict evict -> evict(evict);
            case Action.Grow grow -> grow(grow, seen.cluster());
            case Action.Restore restore -> api.overwrite(restore.patch());
            case Action.MarkClaim mark -> api.applyFirmly(mark.mark());
            case Action.Load load ->
                fence.during(() -> nodes.resizing().load(door(load.address(), seen), load.order()));
            case Action.Found found -> fence.during(() -> nodes.found(door(found.address(), seen), found.document()));
            case Action.ChangeSettings change ->
                fence.during(() -> nodes.changeSettings(door(change.address(), seen), change.settings()));
            case Action.OpenSession open -> fence.during(() -> open(open, seen));
            case Action.DeclareBucket declare -> fence.during(() -> declare(declare, door(declare.address(), seen)));
            case Action.Join join -> fence.during(() -> join(join, seen));
            case Action.Drain drain -> fence.during(() -> nodes.resizing().drain(door(drain.address(), seen)));
            case Action.Order order -> fence.during(() -> order(order.order(), seen));
            case Action.GiveUp giveUp -> fence.during(() -> giveUp(giveUp, seen));
            case Action.NoteClaim(PersistentVolumeClaim patch) -> annotate(patch);
            case Action.RetryPods(StatefulSet patch) -> annotate(patch);
            case Action.Replace replace -> replace(replace, seen, applier);
        }
    }

    private void join(Action.Join join, Observed seen) {
        nodes.resizing().join(door(join.memberAddress(), seen), door(join.address(), seen));
    }

    /** The observed ring may be some seconds old, and a lost volume cannot be taken back. So it is read once more. */
    private void giveUp(Action.GiveUp giveUp, Observed seen) {
        if (nodes.ring(leader(seen)).shardsAtRisk(giveUp.order().id(), giveUp.serving(), giveUp.copies()) > 0) {
            throw new NodeAdminException("another replica has just lost its data", CONFLICT, "stale");
        }
        order(giveUp.order(), seen);
    }

    private void replace(Action.Replace replace, Observed seen, Applier applier) {
        List<NodeAdmin.Door> witnesses =
                replace.witnesses().stream().map(address -> door(address, seen)).toList();
        witnesses.forEach(witness -> confirm(replace, witness));
        api.overwrite(replace.mark());
        fence.during(() -> nodes.resizing().order(witnesses.getFirst(), number(clusterId(seen)), replace.order()));
        replace.then().forEach(next -> perform(next, seen, applier));
    }

    /** The nodes' answers may be some seconds old, and the authority does not check who is alive. */
    private void confirm(Action.Replace replace, NodeAdmin.Door witness) {
        NodeReport node = nodes.node(witness);
        if (node.state() != NodeReport.State.READY) {
            throw new NodeAdminException(node.name() + " has just stopped serving", CONFLICT);
        }
        if (!replace.isAsked()
                && nodes.members(witness).stream()
                        .anyMatch(member -> member.id().equals(replace.order().id()) && member.isHeard())) {
            throw new NodeAdminException(node.name() + " can still reach it", CONFLICT);
        }
    }

    /** A missing annotation only delays a replacement or a retry, so it must not hold up the rest of the pass. */
    private void annotate(HasMetadata patch) {
        try {
            api.overwrite(patch);
        } catch (KubernetesClientException e) {
            LOG.warnf("could not annotate %s: %s", name(patch), ServerWords.of(e));
        }
    }

    private NodeAdmin.Door leader(Observed seen) {
        return door(seen.leader().map(PodSeen::address).orElseThrow(), seen);
    }

    private void order(RingOrder order, Observed seen) {
        nodes.resizing().order(leader(seen), number(clusterId(seen)), order);
    }

    private static String clusterId(Observed seen) {
        return seen.ring().orElseThrow().clusterId();
    }

    private void declare(Action.DeclareBucket declare, NodeAdmin.Door door) {
        if (declare.isKnown()) {
            nodes.alterBucket(door, number(declare.clusterId()), declare.bucket());
        } else {
            nodes.declareBucket(door, number(declare.clusterId()), declare.bucket());
        }
    }

    private void open(Action.OpenSession open, Observed seen) {
        long number = nodes.openSession(
                door(open.address(), seen), settings.identity().orElse(ClusterRef.OPERATOR));
        sessions.opened(open.clusterId(), number);
        LOG.infof("opened session %d with the metadata leader (authority) of cluster %s", number, open.clusterId());
    }

    private NodeAdmin.Door door(String address, Observed seen) {
        return seen.door(address, settings.adminPort());
    }

    /**
     * The number of this operator's session, which is sent with each change. The plan cannot carry the number, because
     * an earlier action of the same plan may have opened the session.
     */
    private long number(String clusterId) {
        return switch (sessions.of(clusterId)) {
            case Session.Open(long number) -> number;
            case Session.None _, Session.Superseded _ ->
                throw new IllegalStateException("a plan asks the authority under an open session alone");
        };
    }

    /**
     * Deletes the object only if it still has the uid that was observed. The observation comes from a cache and may be
     * old, and somebody may have created another object with the same name since.
     */
    private void remove(HasMetadata object) {
        try {
            api.remove(object, new Preconditions(null, object.getMetadata().getUid()));
        } catch (KubernetesClientException e) {
            if (e.getCode() != NOT_FOUND && e.getCode() != CONFLICT) {
                throw e;
            }
        }
    }

    private void evict(Action.Evict evict) {
        api.evict(evict.pod());
        evict.along().forEach(this::remove);
    }

    private void create(KVUser user) {
        try {
            api.create(user);
        } catch (KubernetesClientException e) {
            // The watch has not delivered what the last pass created.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    private void create(Secret secret, ClusterRef cluster) {
        api.create(secret.getMetadata().getName().equals(cluster.adminSecret()) ? withToken(secret) : secret);
    }

    private void touch(Pod patch) {
        try {
            api.overwrite(patch);
        } catch (KubernetesClientException e) {
            LOG.warnf(
                    "could not annotate %s, so it may get its new keys up to 90 s late: %s",
                    name(patch), ServerWords.of(e));
        }
    }

    private void grow(Action.Grow grow, ClusterRef cluster) {
        try {
            api.overwrite(grow.request().patch(cluster, grow.claim()));
        } catch (KubernetesClientException e) {
            if (e.getCode() != FORBIDDEN && e.getCode() != INVALID) {
                throw e;
            }
            api.overwrite(grow.request().refused(ServerWords.of(e)).patch(cluster, grow.claim()));
        }
    }

    private Secret withToken(Secret secret) {
        byte[] token = new byte[TOKEN_BYTES];
        random.nextBytes(token);
        byte[] text = HexFormat.of().formatHex(token).getBytes(StandardCharsets.US_ASCII);
        return new SecretBuilder(secret)
                .addToData(AdminSecret.TOKEN, Base64.getEncoder().encodeToString(text))
                .build();
    }
}
