package dev.kvorum.cli.transfer;

import dev.kvorum.cli.format.Kind;
import dev.kvorum.cli.format.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Builds a large collection under a temporary key of the same slot, and then renames it. So readers see the former
 * value or the whole new one, also if the import fails.
 */
final class StagedCollection {

    /** Each step renews this expiry, by which the temporary key of a killed import goes away. */
    private static final int LEASE_MS = 600_000;

    private static final int LIST_STEP_ELEMENTS = 10_000;

    /** Members lie on scattered pages. A step of 10,000 would hold up the slot's other writes for seconds. */
    private static final int MEMBER_STEP_ELEMENTS = 1_000;

    private static final int MAX_STEP_BYTES = 1 << 20;
    private static final String NO_KEY = "ERR no such key";
    private static final String DISTURBED = "its temporary key was evicted or changed meanwhile; import it again";

    private final Session session;
    private final Pair pair;
    private final byte[] temporary;

    StagedCollection(Session session, Pair pair) {
        this.session = session;
        this.pair = pair;
        // It begins with the key, because permissions go by prefixes.
        this.temporary = Slots.extended(pair.key(), ":importing:" + UUID.randomUUID() + ":");
    }

    /** False in a quorum bucket, for a user who may not rename, and for a key that is too long to be extended. */
    boolean isPossible() {
        return session.attempt(List.of(rename())).error().orElse("").equals(NO_KEY);
    }

    /** Returns why the key has not been replaced, if it has not. */
    Optional<String> store() {
        Optional<String> error = fill().or(this::publish);
        if (error.isPresent()) {
            session.ask("DEL", temporary);
        }
        return error;
    }

    /** Shortens the steps when one is refused, since nodes with little memory or of release 0.2.0 allow less. */
    private Optional<String> fill() {
        int elements = pair.kind() == Kind.LIST ? LIST_STEP_ELEMENTS : MEMBER_STEP_ELEMENTS;
        int from = 0;
        while (from < pair.parts().size()) {
            int to = Writes.stepEnd(pair, from, elements, Math.min(MAX_STEP_BYTES, elements << 10));
            Reply reply = once(
                    from == 0 ? Words.of("DEL", temporary) : lease(), Writes.add(pair, temporary, from, to), lease());
            if (reply.error().isEmpty()) {
                boolean wasGone = from > 0 && reply.item(0).number() == 0;
                if (wasGone || (pair.kind() == Kind.LIST && reply.item(1).number() != to)) {
                    return Optional.of(DISTURBED);
                }
                from = to;
            } else if (elements > Writes.STEP_SCATTERED_ELEMENTS) {
                elements = Math.max(Writes.STEP_SCATTERED_ELEMENTS, elements / 10);
            } else {
                return reply.error();
            }
        }
        return Optional.empty();
    }

    /** Sets the expiry before the rename, so that it cannot reach the former value if the temporary key is gone. */
    private Optional<String> publish() {
        Words expiry = pair.expiresAtMs() == Pair.NEVER
                ? Words.of("PERSIST", temporary)
                : Words.of("PEXPIREAT", temporary, pair.expiresAtMs());
        Reply reply = once(expiry, rename());
        if (!reply.error().orElse("").equals(NO_KEY)) {
            return reply.error();
        } else if (reply.item(0).number() == 0) {
            return Optional.of(DISTURBED);
        }
        // The time is in the past, which deletes the key.
        return session.attempt(List.of(Words.of("DEL", pair.key()))).error();
    }

    private Words lease() {
        return Words.of("PEXPIRE", temporary, LEASE_MS);
    }

    private Words rename() {
        return Words.of("RENAME", temporary, pair.key());
    }

    /** The replies to the commands of one transaction, or else all replies if it was refused as a whole. */
    private Reply once(Words... changes) {
        List<Words> commands = new ArrayList<>(List.of(changes));
        commands.addFirst(Words.of("MULTI"));
        commands.add(Words.of("KV.ONCE", UUID.randomUUID(), "EXEC"));
        Reply all = session.attempt(commands);
        return all.items().getLast().items().isEmpty() ? all : all.items().getLast();
    }
}
