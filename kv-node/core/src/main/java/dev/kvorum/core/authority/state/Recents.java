package dev.kvorum.core.authority.state;

import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answers to the latest commands that must not run twice, oldest first. A retry is answered from this list.
 *
 * @param floor the log index of the last answer that was dropped from the list. If a command was first sent after the
 *     log had reached this index and is not in the list, it has never taken effect
 */
public record Recents(long floor, List<Recent> latest) {

    public static final int MAX = 1_024;
    static final Recents NONE = new Recents(0, List.of());

    /**
     * The stored answer to one command, which is returned again when the command is retried.
     *
     * @param index of the log entry with which the command took effect
     * @param digest a hash of the command, to notice when its id is reused for a different one
     */
    public record Recent(CommandId id, long index, long digest, CommandResult answer) {}

    public Recents {
        latest = List.copyOf(latest);
    }

    public @Nullable Recent find(CommandId id) {
        for (int i = latest.size() - 1; i >= 0; i--) {
            if (latest.get(i).id().equals(id)) {
                return latest.get(i);
            }
        }
        return null;
    }

    public Recents with(Recent next) {
        List<Recent> more = new ArrayList<>(latest);
        more.add(next);
        long forgotten = floor;
        if (more.size() > MAX) {
            forgotten = more.removeFirst().index();
        }
        return new Recents(forgotten, more);
    }

    static Recents read(WireReader in) {
        long floor = in.getVar();
        List<Recent> latest = in.getList(
                CommandId.BYTES + 11,
                wire -> new Recent(CommandId.read(wire), wire.getVar(), wire.getLong(), CommandResult.read(wire)));
        if (latest.size() > MAX) {
            throw new MalformedException(latest.size() + " remembered commands, at most " + MAX);
        }
        return new Recents(floor, latest);
    }

    void write(WireWriter out) {
        out.putVar(floor).putVar(latest.size());
        for (Recent recent : latest) {
            recent.id().write(out);
            out.putVar(recent.index()).putLong(recent.digest());
            recent.answer().write(out);
        }
    }
}
