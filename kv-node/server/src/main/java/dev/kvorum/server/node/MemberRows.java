package dev.kvorum.server.node;

import dev.kvorum.core.membership.Member;
import dev.kvorum.core.membership.MemberView;
import dev.kvorum.server.door.MemberRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Turns the view of the membership machine into the rows that the doors (network APIs) show. */
final class MemberRows {

    private MemberRows() {}

    /**
     * The rows of a membership view. Each says for how long the member has been in its state.
     *
     * @param begunMs when this process began to see members; times are counted from then at the earliest
     */
    static List<MemberRow> of(MemberView view, long begunMs, long nowMs) {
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
