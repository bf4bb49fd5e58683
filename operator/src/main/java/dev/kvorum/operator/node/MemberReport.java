package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * One member of the cluster as the node that was asked sees it ({@code GET /admin/v1/members}). Counters and ages are
 * left out, so two reports differ only if the member's state changed.
 *
 * @param state {@code alive}, {@code suspect}, {@code dead} or {@code left}
 * @param votes whether the member is a voter of the cluster's Raft group
 * @param leads whether the member leads that group, as far as the node that was asked knows
 * @param unlinked whether the member is alive, but the node has had no link to it for some seconds; older nodes do not say
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberReport(String id, String name, String state, boolean votes, boolean leads, boolean unlinked) {

    public boolean isAlive() {
        return state.equals("alive");
    }
}
