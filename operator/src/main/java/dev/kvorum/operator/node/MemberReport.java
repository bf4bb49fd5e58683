package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * One member of the cluster as the node that was asked sees it ({@code GET /admin/v1/members}). Counters and ages are
 * left out, so two reports differ only if the member's state changed.
 *
 * @param state {@code alive}, {@code suspect}, {@code dead} or {@code left}
 * @param votes whether the member is a voter of the authority
 * @param leads whether the member leads the authority, as far as the node that was asked knows
 * @param unlinked whether the member is alive, but the node has had no link to it for some seconds; older nodes
 *     do not say
 * @param authority the member's state in the authority, such as {@code active} or {@code lost}; null if it has none
 * @param volumeId the volume that the member has registered there; null if it has registered none
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberReport(
        String id,
        String name,
        String state,
        boolean votes,
        boolean leads,
        boolean unlinked,
        @Nullable String authority,
        @Nullable String volumeId) {

    public boolean isAlive() {
        return state.equals("alive");
    }

    /** Whether the member is alive, or only suspected. */
    public boolean isHeard() {
        return isAlive() || state.equals("suspect");
    }

    public boolean isDead() {
        return state.equals("dead");
    }

    /** Whether the member is dead, or has left. */
    public boolean isGone() {
        return isDead() || state.equals("left");
    }

    /** Whether the member's volume was declared lost. */
    public boolean isLost() {
        return "lost".equals(authority);
    }
}
