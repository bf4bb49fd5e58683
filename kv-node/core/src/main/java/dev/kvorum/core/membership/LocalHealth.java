package dev.kvorum.core.membership;

import dev.kvorum.core.membership.MembershipEffect.Trace;
import dev.kvorum.core.membership.packet.Vitals;
import java.util.function.Consumer;

/**
 * How slow this node itself seems to be (Lifeguard, section 4.A). A slow node reads answers late and would suspect
 * healthy members. So every sign that this node is the slow one lengthens its own probe interval and timeouts.
 */
final class LocalHealth {

    private final int most;
    private int awareness;
    private int slowness;

    LocalHealth(int most) {
        this.most = most;
    }

    /** The factor by which this node lengthens its probe interval and timeouts; 1 if it is healthy. */
    int multiplier() {
        return 1 + Math.max(awareness, slowness);
    }

    void worsen(int by, Consumer<? super MembershipEffect> out) {
        change(Math.min(most, awareness + by), slowness, out);
    }

    void improve(Consumer<? super MembershipEffect> out) {
        change(Math.max(0, awareness - 1), slowness, out);
    }

    void judge(int score, Consumer<? super MembershipEffect> out) {
        change(awareness, most * (Vitals.HEALTHY - score) / Vitals.HEALTHY, out);
    }

    private void change(int newAwareness, int newSlowness, Consumer<? super MembershipEffect> out) {
        int before = multiplier();
        awareness = newAwareness;
        slowness = newSlowness;
        if (multiplier() != before) {
            out.accept(new Trace(new MembershipTrace.StretchChanged(multiplier())));
        }
    }
}
