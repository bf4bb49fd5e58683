package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A key that a command has read or changed, for a client with {@code CLIENT TRACKING}.
 *
 * @param revision of what was read or written; 0 if there is none, or it is not known
 * @param lastsMs after this time what was read changes without a write, because it expires; 0 for never
 */
public record KeyUse(Key key, Kind kind, long revision, long lastsMs) {

    /** About the heap of one use, without its key's name. */
    public static final int BYTES = 96;

    /** What the command has done with the key. */
    public enum Kind {
        READ,
        /** A read of which no later change can be told, so the client must not keep it. */
        UNTRACKABLE_READ,
        CHANGE
    }

    /** A read of a value that expires at {@code dueMs}, as {@link Sibling#dueMs} gives it. */
    public static KeyUse read(Key key, long revision, long dueMs, long nowMs) {
        return new KeyUse(key, Kind.READ, revision, dueMs == 0 ? 0 : Math.max(1, dueMs - nowMs));
    }

    public static KeyUse untrackable(Key key) {
        return new KeyUse(key, Kind.UNTRACKABLE_READ, 0, 0);
    }

    public static KeyUse change(Key key, long revision) {
        return new KeyUse(key, Kind.CHANGE, revision, 0);
    }

    /** What the reply shows, in the order of the steps. A program needs no key, and a plain reply no operation. */
    public static List<KeyUse> of(@Nullable Key key, @Nullable Operation operation, ClientReply reply) {
        if (operation instanceof Operation.Program program
                && reply instanceof ClientReply.Ran ran
                && ran.end() == ClientReply.Ran.End.DONE) {
            List<KeyUse> all = new ArrayList<>();
            for (int at = 0; at < ran.steps().size(); at++) {
                Step step = program.steps().get(at);
                all.addAll(of(step.key(), step.operation(), ran.steps().get(at)));
            }
            return Collections.unmodifiableList(all);
        } else if (operation instanceof Operation.Call call && reply instanceof ClientReply.Answered answered) {
            return call.reportsUses()
                    ? answered.uses()
                    : call.keys().stream().map(KeyUse::untrackable).toList();
        } else if (key != null && reply instanceof ClientReply.Value value) {
            Sibling live = value.object().newest(value.nowHlcMs());
            return List.of(read(key, value.revision(), live == null ? 0 : live.dueMs(), value.nowHlcMs()));
        }
        return key != null && reply instanceof ClientReply.Written ? List.of(change(key, reply.revision())) : List.of();
    }

    static KeyUse read(WireReader in) {
        return new KeyUse(Key.read(in), in.getEnum(Kind.values()), in.getVar(), in.getVar());
    }

    void write(WireWriter out) {
        key.write(out);
        out.putEnum(kind).putVar(revision).putVar(lastsMs);
    }

    KeyUse at(long otherRevision) {
        return new KeyUse(key, kind, otherRevision, lastsMs);
    }

    public int heapBytes() {
        return BYTES + key.bytes().length;
    }
}
