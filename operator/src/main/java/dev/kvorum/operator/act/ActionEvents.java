package dev.kvorum.operator.act;

import dev.kvorum.operator.act.Outcome.Deed;
import dev.kvorum.operator.node.RingOrder;
import dev.kvorum.operator.observe.ClaimSize;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Puts the actions that one pass has carried out into words, for its Events. */
final class ActionEvents {

    private final Map<Reason, List<String>> done = new EnumMap<>(Reason.class);

    void note(Action action) {
        Map<Reason, String> news = action instanceof Action.ChangeSecret change
                ? change.changes()
                : reason(action).map(reason -> Map.of(reason, name(action))).orElse(Map.of());
        news.forEach(this::note);
        if (action instanceof Action.CreateSecret create) {
            create.changes().forEach(this::note);
        }
    }

    void note(Reason reason, String text) {
        done.computeIfAbsent(reason, _ -> new ArrayList<>()).add(text);
    }

    List<Deed> all() {
        return done.entrySet().stream()
                .map(deeds -> new Deed(deeds.getKey(), String.join(", ", deeds.getValue())))
                .toList();
    }

    /**
     * The reason that the Kubernetes Event for this action shows. There is no event for {@code OpenSession}, by which
     * each new operator process opens its session. That concerns no user, and would show up at each restart of the
     * operator.
     */
    private static Optional<Reason> reason(Action action) {
        return switch (action) {
            case Action.Create _, Action.CreateSecret _, Action.CreateUser _ -> Optional.of(Reason.CREATED);
            case Action.Repair repair -> Optional.of(isOurChange(repair) ? Reason.UPDATED : Reason.REPAIRED);
            case Action.Remove remove -> Optional.of(remove.reason());
            case Action.Evict _ -> Optional.of(Reason.NODE_RESTARTED);
            case Action.Grow _ -> Optional.of(Reason.GROWTH_ASKED);
            case Action.Restore _ -> Optional.of(Reason.UPDATED);
            case Action.MarkClaim _ -> Optional.of(Reason.CLAIMS_MARKED);
            case Action.Found _ -> Optional.of(Reason.FOUNDED);
            case Action.ChangeSettings _ -> Optional.of(Reason.SETTINGS_CHANGED);
            case Action.OpenSession _, Action.ChangeSecret _, Action.Touch _ -> Optional.empty();
            case Action.NoteClaim _, Action.Load _, Action.RetryPods _ -> Optional.empty();
            case Action.Replace replace -> Optional.of(reason(replace.order()));
            case Action.Join _ -> Optional.of(Reason.NODE_INVITED);
            case Action.Drain _ -> Optional.of(Reason.NODE_DRAINED);
            case Action.Order order -> Optional.of(reason(order.order()));
            case Action.GiveUp giveUp -> Optional.of(reason(giveUp.order()));
            case Action.DeclareBucket declare ->
                Optional.of(declare.isKnown() ? Reason.BUCKET_ALTERED : Reason.BUCKET_DECLARED);
        };
    }

    private static Reason reason(RingOrder order) {
        return switch (order) {
            case RingOrder.Change _ -> Reason.RING_CHANGE_BEGUN;
            case RingOrder.Retire _ -> Reason.NODE_RETIRED;
            case RingOrder.Lose _ -> Reason.NODE_GIVEN_UP;
            case RingOrder.LoseIfSafe _ -> Reason.NODE_REPLACED;
            case RingOrder.Split _ -> Reason.SHARDS_SPLIT;
            case RingOrder.MoveHome _ -> Reason.HOME_MOVED;
            case RingOrder.DeleteBucket _ -> Reason.BUCKET_DELETED;
            case RingOrder.Throttle _ -> Reason.SETTINGS_CHANGED;
        };
    }

    /**
     * Whether the object is rewritten because its desired state has changed, and not because somebody edited the live
     * object. The sign is that the first differing field is an annotation of the operator, such as the hash of the
     * desired object.
     */
    private static boolean isOurChange(Action.Repair repair) {
        return repair.because().startsWith("metadata.annotations.kvorum.dev/");
    }

    private static String growth(Action.Grow grow) {
        return grow.claim().name() + " to " + ClaimSize.text(grow.request().wantedBytes());
    }

    static String name(Action action) {
        return switch (action) {
            case Action.Create(HasMetadata object) -> name(object);
            case Action.CreateSecret(Secret secret, var _) -> name(secret);
            case Action.CreateUser create -> name(create.user());
            case Action.ChangeSecret change -> name(change.patch());
            case Action.Touch(Pod patch) -> name(patch);
            case Action.Repair repair -> name(repair.object()) + cause(repair);
            case Action.Remove remove -> name(remove.object()) + " (" + remove.because() + ")";
            case Action.Evict evict -> names(evict);
            case Action.Grow grow -> growth(grow);
            case Action.Restore restore -> name(restore.patch());
            case Action.MarkClaim mark -> mark.mark().getMetadata().getName();
            case Action.Load load -> load.pod();
            case Action.Found found -> found.pod();
            case Action.Join join -> join.pod();
            case Action.Drain drain -> drain.pod();
            case Action.Order order -> order.description();
            case Action.GiveUp giveUp -> giveUp.pod();
            case Action.NoteClaim(PersistentVolumeClaim patch) -> name(patch);
            case Action.RetryPods retry -> name(retry.patch());
            case Action.Replace replace -> replace.pod();
            case Action.ChangeSettings change -> change.pod();
            case Action.OpenSession open -> "by " + open.pod();
            case Action.DeclareBucket declare -> declare.bucket().name();
        };
    }

    static String name(HasMetadata object) {
        return object.getKind() + " " + object.getMetadata().getName();
    }

    private static String names(Action.Evict evict) {
        return name(evict.pod())
                + evict.along().stream().map(pod -> ", " + name(pod)).collect(Collectors.joining());
    }

    private static String cause(Action.Repair repair) {
        return isOurChange(repair) ? "" : " (" + repair.because() + ")";
    }
}
