package dev.kvorum.core.node.watch;

import dev.kvorum.core.lane.WatchMessage.Answer;
import dev.kvorum.core.lane.WatchMessage.Changes;
import dev.kvorum.core.lane.WatchMessage.Lag;
import dev.kvorum.core.lane.WatchMessage.Poll;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.step.Machine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One client's watch on a key or a prefix. It keeps a bookmark for each shard, and polls that shard's leader for what
 * follows. It buffers nothing: while the client does not read, answers are dropped and asked for again later.
 */
public final class Watch implements Machine<WatchInput, WatchEffect> {
    public static final int TICK_MS = 250;

    /** So many shards catch up at once. The others wait in line. */
    static final int MAX_LAGGING = 8;

    private static final int HEARTBEAT_MS = 500;
    private static final int PROGRESS_MS = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    /** The watch within one shard. */
    private static final class Part {
        final Selection selection;
        Bookmark bookmark;
        Lag lag = Lag.SOME;
        boolean hasCaughtUp;
        long failsAtMs = NEVER;

        Part(Selection selection, Bookmark bookmark) {
            this.selection = selection;
            this.bookmark = bookmark;
        }
    }

    private final Selection selection;
    private final @Nullable WatchCursor start;
    private final WatchConfig config;
    private final Map<Long, Part> asked = new HashMap<>();
    private final ArrayDeque<Part> line = new ArrayDeque<>();
    private final List<Part> failed = new ArrayList<>();
    private List<Part> parts = List.of();
    private @Nullable WatchCursor told;
    private int lagging;
    private int notCaughtUp;
    private long lastId;
    private long unsentBytes;
    private long heartbeatMs = Long.MIN_VALUE;
    private long progressMs = Long.MIN_VALUE;

    /** @param start null to begin with a full listing */
    public Watch(Selection selection, @Nullable WatchCursor start, WatchConfig config) {
        this.selection = selection;
        this.start = start;
        this.config = config;
    }

    /** How many of the ring's shards a watch of the selection follows. */
    public static int shardsOf(Selection selection, int shards) {
        return Math.min(shards, selection.slots().size());
    }

    @Override
    public void step(long nowMs, WatchInput input, Consumer<? super WatchEffect> out) {
        switch (input) {
            case WatchInput.Tick(int shards) -> onTick(nowMs, shardsOf(selection, shards), out);
            case WatchInput.Answered(long id, Answer answer) -> onAnswered(nowMs, id, answer, out);
            case WatchInput.Unsent(long bytes) -> unsentBytes = bytes;
        }
        if (hasRoom() && notCaughtUp == 0 && nowMs >= progressMs) {
            tellProgress(nowMs, out);
        }
        while (hasRoom() && lagging < MAX_LAGGING && !line.isEmpty()) {
            ask(line.remove(), Lag.SOME, out);
        }
    }

    private void onTick(long nowMs, int shards, Consumer<? super WatchEffect> out) {
        WatchCursor cursor = start;
        if (parts.isEmpty() && cursor != null) {
            begin(shards, slots -> Bookmark.at(cursor.revisionOf(slots)));
        } else if (parts.isEmpty()) {
            reset(shards, out);
        } else if (shards != parts.size()) {
            onShardsChanged(shards, out);
        }
        line.addAll(failed);
        failed.clear();
        if (unsentBytes == 0 && nowMs >= heartbeatMs) {
            heartbeatMs = nowMs + HEARTBEAT_MS;
            out.accept(new WatchEffect.Heartbeat());
        }
    }

    /** Both halves of a split shard go on from its cursor. A shard in its first listing has none yet. */
    private void onShardsChanged(int shards, Consumer<? super WatchEffect> out) {
        WatchCursor cursor = cursor();
        if (cursor.revisions().contains(0L)) {
            reset(shards, out);
        } else {
            begin(shards, slots -> Bookmark.at(cursor.revisionOf(slots)));
        }
    }

    private void onAnswered(long nowMs, long id, Answer answer, Consumer<? super WatchEffect> out) {
        Part part = asked.remove(id);
        if (part == null) {
            return;
        }
        lagging -= part.lag == Lag.SOME ? 1 : 0;
        if (!hasRoom()) {
            part.failsAtMs = NEVER;
            line.add(part);
        } else if (answer instanceof Changes changes) {
            onChanges(part, changes, out);
        } else if (answer == Unanswered.FORGOTTEN) {
            reset(parts.size(), out);
        } else {
            onFailed(nowMs, part, answer, out);
        }
    }

    private void onChanges(Part part, Changes changes, Consumer<? super WatchEffect> out) {
        boolean keepsTurn = part.bookmark.scan() != null || !part.hasCaughtUp;
        boolean endsScan = part.bookmark.scan() != null && changes.next().scan() == null;
        part.bookmark = changes.next();
        part.failsAtMs = NEVER;
        if (!changes.objects().isEmpty()) {
            out.accept(new WatchEffect.Changed(changes.objects()));
        }
        if ((endsScan || changes.lag() == Lag.NONE) && !part.hasCaughtUp) {
            part.hasCaughtUp = true;
            notCaughtUp--;
        }
        if (changes.lag() == Lag.NONE) {
            ask(part, Lag.NONE, out);
        } else if (keepsTurn) {
            // The longer a scan takes, the likelier the leader's feed overflows meanwhile.
            line.addFirst(part);
        } else {
            line.add(part);
        }
    }

    private void onFailed(long nowMs, Part part, Answer answer, Consumer<? super WatchEffect> out) {
        part.failsAtMs = Math.min(part.failsAtMs, nowMs + config.patienceMs());
        String leader = "the leader of slot " + part.selection.slots().first();
        if (answer == Unanswered.OVERLOADED && !part.hasCaughtUp) {
            out.accept(new WatchEffect.Fail(Failed.notApplied(ErrorCode.OVERLOADED, leader + " has too many watches")));
        } else if (nowMs >= part.failsAtMs) {
            out.accept(new WatchEffect.Fail(Failed.notApplied(
                    ErrorCode.QUORUM_UNAVAILABLE, leader + " does not answer; resume on another node")));
        } else {
            failed.add(part);
        }
    }

    private void reset(int shards, Consumer<? super WatchEffect> out) {
        out.accept(new WatchEffect.Reset());
        begin(shards, _ -> Bookmark.at(0));
    }

    private void begin(int shards, Function<SlotRange, Bookmark> from) {
        parts = selection.slots().split(shards).stream()
                .map(slots -> new Part(selection.within(slots), from.apply(slots)))
                .toList();
        asked.clear();
        failed.clear();
        line.clear();
        line.addAll(parts);
        lagging = 0;
        notCaughtUp = parts.size();
        told = null;
        progressMs = Long.MIN_VALUE;
    }

    private void ask(Part part, Lag lag, Consumer<? super WatchEffect> out) {
        part.lag = lag;
        lagging += lag == Lag.SOME ? 1 : 0;
        asked.put(++lastId, part);
        out.accept(new WatchEffect.Ask(lastId, new Poll(part.selection, part.bookmark, config.pageBytes(), lag)));
    }

    private void tellProgress(long nowMs, Consumer<? super WatchEffect> out) {
        progressMs = nowMs + PROGRESS_MS;
        WatchCursor cursor = cursor();
        if (!cursor.equals(told)) {
            told = cursor;
            out.accept(new WatchEffect.Progress(cursor));
        }
    }

    private WatchCursor cursor() {
        return new WatchCursor(
                parts.stream().map(part -> part.bookmark.cursor()).toList());
    }

    private boolean hasRoom() {
        return unsentBytes <= config.unsentBytes();
    }
}
