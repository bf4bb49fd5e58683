package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.redis.ordered.Ranks;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending entries of a group, or a view of one consumer's. Each is stored twice: by its id, and by its consumer's
 * number and its id. So both lists are ranges of the tree, and their lengths are differences of ranks.
 */
final class PendingList {

    /** Beyond this share of the group's entries, one pass over all of them is cheaper than a search for each. */
    private static final int SHARE_FOR_ONE_PASS = 8;

    /** So many entries are in memory at once, each with a name of up to 8 KiB. */
    private static final int BATCH = 256;

    private final Section byId;
    private final Section byConsumer;
    private final @Nullable GroupConsumer owner;
    private final Section listed;

    PendingList(Section byId, Section byConsumer, @Nullable GroupConsumer owner) {
        this.byId = byId;
        this.byConsumer = byConsumer;
        this.owner = owner;
        this.listed = owner == null ? byId : byConsumer.part(owner.number());
    }

    PendingList of(GroupConsumer consumer) {
        return new PendingList(byId, byConsumer, consumer);
    }

    /** The ranks of all entries. Like all ranks, they hold only until the tree changes. */
    Ranks ranks() {
        return listed.ranks();
    }

    Ranks between(StreamId first, StreamId last) {
        return new Ranks(listed.rank(first.bytes()), listed.rank(Arrays.copyOf(last.bytes(), StreamId.BYTES + 1)));
    }

    List<Pending> in(Ranks ranks) {
        return ranks.in(listed.tree).stream().map(this::read).toList();
    }

    /** Shows the entries in their order, until the visitor returns false. It must not change the tree. */
    void visit(Ranks ranks, long expected, Predicate<Pending> visitor) {
        for (long seen = 0; seen < ranks.size(); ) {
            // Batches double, so a search that ends early loads few pages, and a long one needs few runs.
            Ranks batch = ranks.skip(End.FIRST, seen).take(End.FIRST, Math.max(seen, expected));
            for (Tree.Entry record : listed.tree.firstOf(batch.from(), batch.to())) {
                seen++;
                if (!visitor.test(read(record))) {
                    return;
                }
            }
        }
    }

    /** Loads both records of these entries together, before they are changed one by one. */
    void load(List<StreamId> ids) {
        byId.tree.loadFor(ids, id -> {
            Pending pending = get(id);
            if (pending != null) {
                byConsumer.part(pending.consumerNumber()).rank(id.bytes());
            }
        });
    }

    @Nullable
    Pending get(StreamId id) {
        byte[] stored = byId.get(id.bytes());
        return stored == null ? null : read(id, stored);
    }

    /** Adds or replaces the entry. If another consumer had it, that one loses it. */
    void put(Pending pending) {
        byte[] id = pending.id().bytes();
        byte[] former = byId.put(id, whole(pending));
        long formerNumber = former == null
                ? pending.consumerNumber()
                : read(pending.id(), former).consumerNumber();
        if (formerNumber != pending.consumerNumber()) {
            byConsumer.part(formerNumber).remove(id);
        }
        byConsumer.part(pending.consumerNumber()).put(id, delivery(pending));
    }

    /** Makes entries pending that a consumer has just got for the first time. The ids are ascending. */
    void putAll(List<StreamId> ids, GroupConsumer consumer, long nowMs) {
        Section own = byConsumer.part(consumer.number());
        for (int from = 0; from < ids.size(); from += BATCH) {
            List<Pending> batch = ids.subList(from, Math.min(ids.size(), from + BATCH)).stream()
                    .map(id -> new Pending(id, consumer, nowMs, 1))
                    .toList();
            if (between(batch.getFirst().id(), batch.getLast().id()).size() > 0) {
                // The group was moved back, or an entry was claimed by force.
                batch.forEach(this::put);
            } else {
                insert(byId, batch, PendingList::whole);
                insert(own, batch, PendingList::delivery);
            }
        }
    }

    private static void insert(Section section, List<Pending> batch, Function<Pending, WireWriter> value) {
        section.tree.insertAllAt(
                section.rank(batch.getFirst().id().bytes()),
                batch.stream()
                        .map(each -> section.record(each.id().bytes(), value.apply(each)))
                        .toList());
    }

    /** Returns whether the entry was pending. */
    boolean remove(StreamId id) {
        byte[] former = byId.remove(id.bytes());
        if (former != null) {
            byConsumer.part(read(id, former).consumerNumber()).remove(id.bytes());
        }
        return former != null;
    }

    /** Removes a consumer's entries from the group's list, and returns their number. */
    long removeAllOf(GroupConsumer consumer) {
        PendingList own = of(consumer);
        long count = own.ranks().size();
        Ranks all = ranks();
        if (count > all.size() / SHARE_FOR_ONE_PASS) {
            byId.tree.removeIf(all.from(), all.to(), record -> read(record).consumerNumber() == consumer.number());
        } else {
            for (long done = 0; done < count; done += BATCH) {
                List<Pending> batch = own.in(own.ranks().skip(End.FIRST, done).take(End.FIRST, BATCH));
                byId.tree.loadFor(batch, pending -> byId.rank(pending.id().bytes()));
                batch.forEach(pending -> byId.remove(pending.id().bytes()));
            }
        }
        own.ranks().removeFrom(byId.tree);
        return count;
    }

    private static WireWriter whole(Pending pending) {
        return delivery(pending).putVar(pending.consumerNumber()).putBytes(pending.consumerName());
    }

    private static WireWriter delivery(Pending pending) {
        return new WireWriter(64).putVar(pending.deliveredMs()).putVar(pending.deliveries());
    }

    private Pending read(Tree.Entry record) {
        StreamId id = StreamId.read(ByteBuffer.wrap(listed.nameOf(record)));
        if (owner == null) {
            return read(id, record.value());
        }
        WireReader in = new WireReader(record.value());
        return new Pending(id, owner, in.getVar(), in.getVar());
    }

    private static Pending read(StreamId id, byte[] whole) {
        WireReader in = new WireReader(whole);
        long deliveredMs = in.getVar();
        long deliveries = in.getVar();
        return new Pending(id, in.getVar(), in.getBytes(), deliveredMs, deliveries);
    }
}
