package dev.kvorum.core.command;

import dev.kvorum.core.redis.Hash;
import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.request.Change;
import dev.kvorum.core.request.KeyUse;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.ExpiringHash;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One key while Redis commands work on it. Its collection is opened once, and saved when the program ends. */
final class Cell {

    private static final byte[] NOTHING = {};
    private static final Dot ANY_DOT = new Dot(0, 1);

    final Key key;
    private final Cells cells;

    /** Whether the key counts as absent only because a deletion is newer than a sibling that HTTP still shows. */
    private final boolean hidesSibling;

    private final long storedAtMs;
    private final long storedRevision;
    private final long storedDueMs;

    private Kind kind = Kind.TOMBSTONE;
    private String contentType = "";
    private long expiresAtMs;

    /** Out of date once the tree is open. */
    private byte[] value = NOTHING;

    private @Nullable PagedTree tree;
    /** The second tree of an open {@link Hash}, if it has one. */
    private @Nullable PagedTree expiring;
    /** The times of the {@link ExpiringHash}, as of the last command that has changed it. */
    private long firstFieldMs;

    private long lastFieldMs;
    private long changeId;

    /** Null while the key is unchanged. */
    private Edit.@Nullable Basis basis;

    /** The entries that the present command has added. */
    private long added;

    Cell(Cells cells, Key key, KvObject object) {
        Sibling newest = object.newest(cells.draft.nowMs);
        this.cells = cells;
        this.key = key;
        this.hidesSibling = newest == null && !object.live(cells.draft.nowMs).isEmpty();
        this.storedAtMs = newest == null ? 0 : Hlc.millis(newest.hlc());
        this.storedRevision = object.highestHlc();
        this.storedDueMs = newest == null ? 0 : newest.dueMs();
        if (newest != null && newest.kind() == Kind.WITHHELD) {
            throw new ProgramAborted(Programs.NEEDS_WITHHELD);
        }
        if (newest != null) {
            become(newest.kind(), newest.contentType(), newest.value());
            expiresAtMs = newest.expiresAtMs();
        }
    }

    Kind kind() {
        return tree != null && tree.size() == 0 && !hasExpiringFields() ? Kind.TOMBSTONE : kind;
    }

    private DraftPages pages() {
        return cells.pagesOf(key);
    }

    private boolean hasExpiringFields() {
        return expiring != null && expiring.size() > 0;
    }

    boolean exists() {
        return kind() != Kind.TOMBSTONE;
    }

    /** The revision and the expiry of an unsaved change are not known yet. */
    KeyUse asRead() {
        return basis == null
                ? KeyUse.read(key, storedRevision, storedDueMs, cells.draft.nowMs)
                : KeyUse.untrackable(key);
    }

    long writtenAtMs() {
        return basis == null ? storedAtMs : cells.draft.nowMs;
    }

    /** Frees the memory of an unchanged cell that is dropped. */
    void release() {
        cells.draft.effort.keep(tree == null ? 0 : -value.length);
        clear();
    }

    private boolean isCollection() {
        return exists() && !kind.isAnyString();
    }

    /** The key as {@link WriteRules} needs it. An open collection is not saved: no plain operation reads it. */
    KvObject object() {
        return exists()
                ? KvObject.ABSENT.overwriteAll(new Sibling(ANY_DOT, kind, contentType, expiresAtMs, 0, NOTHING, value))
                : KvObject.ABSENT;
    }

    long sizeBytes() {
        if (!isCollection()) {
            return length();
        }
        long bytes = opened().sizeBytes();
        return expiring == null || !hasExpiringFields()
                ? bytes
                : bytes + ExpiringHash.HEAD_BYTES + expiring.sizeBytes();
    }

    int length() {
        if (isCollection()) {
            throw CommandError.wrongType();
        }
        ChunkedString chunked = chunked();
        return chunked != null ? chunked.length() : exists() ? value.length : 0;
    }

    /** Null unless the value is a string in chunks. */
    @Nullable
    ChunkedString chunked() {
        cells.spendInPassing(kind == Kind.CHUNKED ? value.length : 0);
        return kind == Kind.CHUNKED ? ChunkedString.open(value) : null;
    }

    byte @Nullable [] string() {
        int length = length();
        if (kind == Kind.CHUNKED) {
            byte[] string = read(0, length);
            cells.keepForCommand(length);
            return string;
        }
        cells.spend(length / 8);
        return exists() ? value : null;
    }

    byte[] read(int from, int to) {
        ChunkedString chunked = chunked();
        cells.spendInPassing((to - from) / 8);
        return chunked == null ? Arrays.copyOfRange(value, from, to) : cells.read(key, chunked, from, to);
    }

    void put(byte[] string) {
        admit(string, exists());
        if (string.length > BucketTraits.MAX_PIECE_BYTES) {
            become(
                    Kind.CHUNKED,
                    Change.CONTENT_TYPE,
                    ChunkedString.EMPTY.written(pages(), 0, string).toValue());
        } else {
            become(Kind.BYTES, Change.CONTENT_TYPE, string);
        }
    }

    void write(int offset, byte[] part) {
        int length = Math.max(length(), offset + part.length);
        byte[] piece = exists() ? value : NOTHING;
        ChunkedString chunked = chunked();
        if (chunked == null && length <= BucketTraits.MAX_PIECE_BYTES) {
            byte[] whole = Arrays.copyOf(piece, length);
            System.arraycopy(part, 0, whole, offset, part.length);
            put(whole);
            return;
        }
        cells.requireFit("key and value", (long) key.bytes().length + length);
        // A brief run thus ends before it makes many chunks.
        cells.spend(cells.bounds.isWide() ? 0 : length - (chunked == null ? 0 : chunked.length()));
        ChunkedString former = chunked != null ? chunked : ChunkedString.EMPTY.written(pages(), 0, piece);
        byte[] links = former.written(pages(), offset, part).toValue();
        onChange(exists(), 0);
        become(Kind.CHUNKED, Change.CONTENT_TYPE, links);
    }

    /**
     * Takes on what {@link WriteRules} has made of {@link #object}. As in Redis, deleting a missing key or removing a
     * missing expiry changes nothing, and so breaks no {@code WATCH}.
     */
    void apply(Edit edit) {
        if (edit.kind() == Kind.TOMBSTONE) {
            delete();
        } else if (edit.basis() != Edit.Basis.COPY) {
            // The events of a plain write already say whether the key is new.
            admit(edit.value(), true);
            become(edit.kind(), edit.contentType(), edit.value());
        } else if (expiresAtMs != 0 || edit.expiresAtMs() != 0) {
            cells.onChange(this, true);
            basis = basis == null ? Edit.Basis.COPY : basis;
        }
        expiresAtMs = edit.expiresAtMs();
        if (expiresAtMs != 0 && expiresAtMs <= cells.draft.nowMs) {
            clear();
        }
    }

    private void admit(byte[] string, boolean existed) {
        cells.requireFit("key and value", (long) key.bytes().length + string.length);
        cells.spend(string.length / 8);
        onChange(existed, 0);
    }

    boolean delete() {
        boolean existed = exists();
        if (existed || hidesSibling) {
            onChange(existed, 0);
        }
        clear();
        return existed;
    }

    void moveTo(Cell target) {
        if (target.key.slot() == key.slot()) {
            giveTo(target, isCollection() ? opened() : null);
            target.expiring = expiring;
        } else {
            copyTo(target);
        }
        delete();
    }

    void copyTo(Cell target) {
        if (givesCopiedPagesTo(target)) {
            return;
        }
        if (!cells.bounds.isWide() && sizeBytes() > cells.bounds.changeBytes()) {
            throw new LimitPassed("COPY may change at most " + cells.bounds.changeBytes() + " bytes, but the value has "
                    + sizeBytes() + ": use RENAME, or scan it and write it in parts");
        }
        ChunkedString chunked = chunked();
        byte[] links =
                chunked == null ? null : chunked.copy(pages(), target.pages()).toValue();
        giveTo(target, isCollection() ? opened().copy(target.pages()) : null);
        target.expiring = expiring == null ? null : expiring.copy(target.pages());
        if (links != null) {
            target.value = links;
        }
    }

    /** Rule T19. Returns false if the value is to be copied within the run. */
    private boolean givesCopiedPagesTo(Cell target) {
        Span span = cells.draft.keys.span();
        if (span == null || kind.isString()) {
            return false;
        }
        if (sizeBytes() <= span.copies().maxInMemoryBytes - cells.copiedBytes) {
            cells.copiedBytes += sizeBytes();
            return false;
        }
        if (!isCollection()) {
            cells.requireFit("key and value", (long) target.key.bytes().length + length());
        }
        byte[] copy = span.copies().take(cells, span, key, saved(), target.key);
        if (copy == null) {
            return false;
        }
        target.onChange(target.exists(), isCollection() ? opened().size() : 0);
        target.become(kind, contentType, copy);
        target.expiresAtMs = expiresAtMs;
        if (isCollection()) {
            // Opening a hash with expiring fields reads the change id of the source.
            var _ = target.opened();
            target.changeId = cells.draft.keys.unique();
        }
        return true;
    }

    private void giveTo(Cell target, @Nullable PagedTree elements) {
        if (elements == null) {
            cells.requireFit("key and value", (long) target.key.bytes().length + length());
        }
        target.onChange(target.exists(), elements == null ? 0 : elements.size());
        target.become(kind, contentType, value);
        target.tree = elements;
        target.expiresAtMs = expiresAtMs;
    }

    Tree tree(Kind wanted) {
        if (exists() && kind != wanted) {
            throw CommandError.wrongType();
        }
        kind = wanted;
        return new CellTree(cells, this, opened());
    }

    Hash hash() {
        Tree lasting = tree(Kind.MAP);
        return new Hash(lasting, hasExpiringFields() ? expiringTree() : null, this::expiringTree, cells.draft.nowMs);
    }

    private Tree expiringTree() {
        if (expiring == null) {
            expiring = PagedTree.open(NOTHING, pages());
        }
        return new CellTree(cells, this, expiring);
    }

    private PagedTree opened() {
        if (tree == null) {
            cells.spend(value.length / 8);
            cells.draft.effort.keep(value.length);
            byte[] elements = value;
            if (kind == Kind.MAP && ExpiringHash.isFormOf(value)) {
                ExpiringHash hash = ExpiringHash.of(value);
                expiring = PagedTree.open(hash.expiring(), pages());
                firstFieldMs = hash.firstMs();
                lastFieldMs = hash.lastMs();
                changeId = hash.changeId();
                elements = hash.lasting();
            }
            tree = PagedTree.open(elements, pages());
        }
        return tree;
    }

    void onChange(boolean existed, long newEntries) {
        cells.onChange(this, existed);
        basis = Edit.Basis.VALUE;
        added += newEntries;
        changeId = cells.draft.keys.unique();
    }

    /**
     * Runs a step of the leader's removal of expired fields. While some remain, they show a {@code WATCH} whether any
     * has expired since it began, because the earliest go first.
     */
    void removeExpiredFields(Runnable step) {
        Hash hash = hash();
        long formerId = changeId;
        step.run();
        changeId = hash.expired() > 0 ? formerId : changeId;
    }

    /** Deletes an empty collection and refuses one that is too large. Returns the new elements that can be awaited. */
    long endCommand() {
        if (expiring != null && hasExpiringFields()) {
            firstFieldMs = Hash.firstMs(expiring);
            lastFieldMs = opened().size() > 0 ? 0 : Hash.lastMs(expiring);
        }
        if (!exists() || (hasExpiringFields() && lastFieldMs != 0 && lastFieldMs <= cells.draft.nowMs)) {
            clear();
        } else if (!cells.bucket.isLed() && key.bytes().length + sizeBytes() > cells.bucket.maxPairBytes()) {
            throw cells.tooLarge(
                    "key and collection", key.bytes().length + sizeBytes(), ": raise it, or use mode: leader");
        }
        long entries = added;
        added = 0;
        return switch (kind) {
            case LIST, STREAM -> entries;
            case SORTED_SET -> entries / 2;
            case TOMBSTONE, BYTES, JSON, MAP, COUNTER, SET, CHUNKED, WITHHELD -> 0;
        };
    }

    void save() {
        if (basis != null) {
            cells.draft.change(
                    key,
                    exists() ? new Edit(kind, contentType, saved(), expiresAtMs, basis, 0) : Edit.deletion(basis, 0));
        }
    }

    private byte[] saved() {
        if (tree == null) {
            return value;
        }
        byte[] elements = tree.save();
        byte[] fields = expiring == null ? NOTHING : expiring.save();
        return hasExpiringFields()
                ? new ExpiringHash(firstFieldMs, lastFieldMs, changeId, elements, fields).toValue()
                : elements;
    }

    private void clear() {
        become(Kind.TOMBSTONE, "", NOTHING);
        expiresAtMs = 0;
    }

    private void become(Kind newKind, String newType, byte[] newValue) {
        cells.draft.effort.keep((long) newValue.length - value.length);
        kind = newKind;
        contentType = newType;
        value = newValue;
        tree = null;
        expiring = null;
    }
}
