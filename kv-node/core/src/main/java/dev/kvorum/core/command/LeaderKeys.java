package dev.kvorum.core.command;

import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one request in a leader bucket. Each object has one sibling, whose dot is its revision, so that a merge
 * keeps the newer of two. An expired value is deleted when it is found, or a leader with a slower clock would show it.
 * A hash with expired fields is written again instead, which takes the shard's time into the journal and needs no page.
 */
final class LeaderKeys implements Draft.Keys {

    final long nowMs;
    final List<Key> missing = new ArrayList<>();

    /** What replaces the expired values that the request has found. It is stored even if it is aborted. */
    final Map<Key, KvObject> expired = new LinkedHashMap<>();

    final Bounds bounds;

    private final Effort effort;
    private final Function<Key, @Nullable KvObject> loaded;

    /** Spares requests on strings the search for {@link Orphans}. */
    boolean hasSeenCollection;

    final long revision;
    private final long shownUpTo;
    private final @Nullable Span span;

    LeaderKeys(Function<Key, @Nullable KvObject> loaded, Programs.Times times, Effort effort) {
        this.effort = effort;
        this.bounds = effort.bounds;
        this.loaded = loaded;
        this.revision = times.revision();
        this.shownUpTo = times.shownUpTo();
        this.span = times.span();
        this.nowMs = times.nowMs();
    }

    /** The object before the request, even if it has expired. A run may have forgotten a page that it has read. */
    KvObject stored(Key key) {
        KvObject object = loaded.apply(key);
        if (object == null) {
            missing.add(key);
            throw new NotLoaded();
        }
        return object;
    }

    void require(Key key) {
        if (loaded.apply(key) == null) {
            missing.add(key);
        }
    }

    @Override
    public long unique() {
        return span == null ? revision : span.unique();
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public @Nullable Span span() {
        return span;
    }

    @Override
    public long shownUpTo() {
        return shownUpTo;
    }

    @Override
    public boolean load(Collection<Key> wanted) {
        int before = missing.size();
        wanted.forEach(this::require);
        return missing.size() == before;
    }

    @Override
    public KvObject object(Key key) {
        KvObject object = Objects.requireNonNull(loaded.apply(key));
        Sibling value = object.latest();
        hasSeenCollection |= value != null && Orphans.isCollection(value.kind());
        if (value == null || value.kind() == Kind.TOMBSTONE) {
            return object;
        } else if (!value.isLive(nowMs)) {
            return expired.computeIfAbsent(key, _ -> holding(stamped(Edit.DELETION)));
        }
        return value.hasExpiredFields(nowMs) ? expired.computeIfAbsent(key, _ -> rewritten(value)) : object;
    }

    private KvObject rewritten(Sibling hash) {
        KvObject object = holding(stamped(Edit.copy(hash)));
        effort.keep(object.aboutBytes());
        return object;
    }

    @Override
    public Sibling stamped(Edit edit) {
        hasSeenCollection |= Orphans.isCollection(edit.kind());
        boolean isPast = edit.expiresAtMs() != 0 && edit.expiresAtMs() <= nowMs;
        return (isPast ? Edit.DELETION : edit).sibling(new Dot(0, revision), revision);
    }

    @Override
    public KvObject holding(Sibling fresh) {
        return KvObject.ABSENT.overwriteAll(fresh);
    }
}
