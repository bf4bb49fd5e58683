package dev.kvorum.server.control;

import dev.kvorum.core.membership.Member;
import dev.kvorum.core.membership.MemberView;
import dev.kvorum.server.door.MemberRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Converts membership's view of the cluster into the member list that the admin API and the {@code CLUSTER} commands
 * show.
 */
public final class MemberRows {

    private MemberRows() {}

    /**
     * Describes each member of the cluster, including for how long it has been in its state, such as alive or suspect.
     *
     * @param begunMs when this process began to gossip; durations are counted from then at the earliest
     */
    public static List<MemberRow> of(MemberView view, long begunMs, long nowMs) {
        List<MemberRow> rows = new ArrayList<>();
        for (Member member : view.members().values()) {
            rows.add(new MemberRow(
                    member.id(),
                    member.profile().name(),
                    member.profile().zone(),
                    member.state().name().toLowerCase(Locale.ROOT),
                    member.incarnation(),
                    member.profile().host(),
                    member.heartbeat(),
                    nowMs - Math.max(member.sinceMs(), begunMs),
                    member.score()));
        }
        return rows;
    }
}
