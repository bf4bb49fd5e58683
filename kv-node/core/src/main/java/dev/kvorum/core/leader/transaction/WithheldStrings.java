package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How a transaction across slots {@linkplain Renewal renews} large strings that stay with their participants. */
final class WithheldStrings {

    private WithheldStrings() {}

    /** The keys that the requests name only to change their expiries. */
    static Set<Key> onlyRenewed(List<LeaderRequest> jobs) {
        Set<Key> renewed = new LinkedHashSet<>(0);
        List<Step> others = new ArrayList<>();
        for (LeaderRequest job : jobs) {
            ClientRequest request = job.request();
            List<Step> steps = request.operation() instanceof Operation.Program program
                    ? program.steps()
                    : List.of(new Step(request.key(), request.operation()));
            for (Step step : steps) {
                if (needsNoValue(step.operation(), request.operation())) {
                    renewed.add(step.key());
                } else {
                    others.add(step);
                }
            }
            if (request.operation() instanceof Operation.Program program) {
                program.watched().forEach(each -> others.add(new Step(each.key(), new Operation.Read())));
            }
        }
        if (!renewed.isEmpty()) {
            others.forEach(step -> Programs.named(step.key(), step.operation()).forEach(renewed::remove));
        }
        return renewed;
    }

    /** An ETag depends on the value, and a program that aborts shows the object of its unmet step. */
    private static boolean needsNoValue(Operation step, Operation whole) {
        boolean aborts =
                whole instanceof Operation.Program program && program.onUnmet() == Operation.Program.OnUnmet.ABORT;
        return step instanceof Operation.Expire(var _, Condition condition, ExpiryRule rule)
                && (condition instanceof Condition.None || condition instanceof Condition.Present)
                && (!aborts || rule.equals(ExpiryRule.NONE));
    }

    /** The change as its participant needs it. A run may also renew a string that it has read. */
    static KvObject toPrepare(KvObject locked, KvObject changed) {
        if (!Renewal.holdsInTime(locked, changed)) {
            return changed;
        }
        KvObject withheld = Renewal.withheld(locked);
        return Renewal.isWithheld(withheld) ? renewed(withheld, changed) : changed;
    }

    /** Removes the withheld strings from the changes, and returns them. */
    static Map<Key, KvObject> takeFrom(Map<Key, KvObject> changes) {
        Map<Key, KvObject> withheld = new LinkedHashMap<>(0);
        changes.forEach((key, object) -> {
            if (Renewal.isWithheld(object)) {
                withheld.put(key, object);
            }
        });
        withheld.keySet().forEach(changes::remove);
        return withheld;
    }

    /** Rule N4. */
    static boolean anyHasExpired(Map<Key, KvObject> withheld, long nowMs) {
        return withheld.values().stream()
                .anyMatch(object -> Renewal.hasExpiredInStore(Objects.requireNonNull(object.latest()), nowMs));
    }

    /** The whole object of a withheld change. Null if the string is gone, which only an accepted loss can cause. */
    static @Nullable KvObject restored(KvObject stored, KvObject withheld) {
        return stored.valueBytes() < Renewal.MIN_BYTES ? null : renewed(stored, withheld);
    }

    private static KvObject renewed(KvObject former, KvObject like) {
        Sibling head = Objects.requireNonNull(like.latest());
        return Renewal.of(Objects.requireNonNull(former.latest()), head.hlc(), head.expiresAtMs());
    }
}
