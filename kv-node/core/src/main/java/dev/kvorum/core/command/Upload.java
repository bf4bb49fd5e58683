package dev.kvorum.core.command;

import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Uploaded;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The programs that write the chunks of one string ahead of its put, below an {@link Orphans#anchor}. The put deletes
 * the anchor. If it never comes, the anchor expires and takes the chunks along.
 *
 * <p>Each program may be repeated, except the first. A delayed attempt of that could bring the anchor back after the
 * put, so the sender must begin again with another id.
 */
public record Upload(Key key, Uploaded value, long lifeMs) {

    /** The reply to a put whose anchor has expired. */
    public static final Failed LOST =
            Failed.notApplied(ErrorCode.TIMEOUT, "the upload of the value has stalled and expired: send it again");

    public Key anchor() {
        return Orphans.anchor(key, value.id());
    }

    /** Writes the chunks from this number on. It is aborted if the anchor has expired. */
    public Operation.Program write(int first, List<byte[]> contents) {
        ChunkedString string = ChunkedString.of(value);
        Expiry life = new Expiry.After(lifeMs);
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(
                anchor(),
                first == 0
                        ? new Operation.Put(Kind.LIST, "", string.toValue(), life, Condition.NONE)
                        : new Operation.Expire(life, new Condition.Present())));
        for (int at = 0; at < contents.size(); at++) {
            steps.add(new Step(
                    key.hidden(string.chunks().get(first + at).name()),
                    new Operation.Put(
                            Kind.LIST, "", ChunkedString.page(contents.get(at)), Expiry.NEVER, Condition.NONE)));
        }
        return new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.ABORT);
    }

    /** The operation on the anchor that deletes the chunks, unless the put has taken them. */
    public static Operation abandon() {
        return new Operation.Delete(new Condition.Present());
    }
}
