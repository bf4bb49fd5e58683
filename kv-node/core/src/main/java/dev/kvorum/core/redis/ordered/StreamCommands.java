package dev.kvorum.core.redis.ordered;

import static dev.kvorum.core.redis.Spec.Group.STREAM;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** The commands for streams, which {@link StreamLog} keeps in their trees. There are no consumer groups. */
public final class StreamCommands {

    private static final String NO_GROUPS = "ERR consumer groups are not supported; use XREAD, or a list with BLMOVE";
    private static final int FULL_ENTRIES = 10;

    private static final List<Spec> SPECS = List.of(
            STREAM.write("XADD", -5, "Appends an entry.", StreamWrite::xadd),
            STREAM.write("XTRIM", -4, "Removes the oldest entries.", StreamWrite::xtrim),
            STREAM.write("XDEL", -3, "Removes entries by their ids.", StreamCommands::xdel),
            STREAM.write("XSETID", -3, "Sets the last id.", StreamCommands::xsetid),
            STREAM.read("XLEN", 2, "Counts the entries.", StreamCommands::xlen),
            STREAM.read("XRANGE", -4, "Lists the entries between two ids.", ranging(End.FIRST)),
            STREAM.read("XREVRANGE", -4, "Lists the entries between two ids, from the newest.", ranging(End.LAST)),
            StreamRead.spec(),
            STREAM.read("XINFO", -3, "Describes a stream.", StreamCommands::xinfo)
                    .on(KeyPlaces.range(2, 2)),
            refused("XGROUP"),
            refused("XREADGROUP"),
            refused("XACK"),
            refused("XPENDING"),
            refused("XCLAIM"),
            refused("XAUTOCLAIM"));

    private StreamCommands() {}

    public static List<Spec> specs() {
        return SPECS;
    }

    private static Spec refused(String name) {
        return STREAM.read(name, -1, "Refused: there are no consumer groups.", (_, _) -> Answer.error(NO_GROUPS))
                .on(KeyPlaces.NONE);
    }

    private static Answer xlen(Keyspace keyspace, Words words) {
        return Answer.integer(StreamLog.of(keyspace, words.get(1)).size());
    }

    private static Spec.Body ranging(End end) {
        return (keyspace, words) -> {
            StreamId first = StreamId.bound(words.text(end == End.FIRST ? 2 : 3), End.FIRST);
            StreamId last = StreamId.bound(words.text(end == End.FIRST ? 3 : 2), End.LAST);
            long count = count(words, Long.MAX_VALUE);
            StreamLog log = StreamLog.of(keyspace, words.get(1));
            if (count <= 0) {
                return log.exists() ? Answer.NIL_ARRAY : Answer.EMPTY;
            }
            Ranks ranks = new Ranks(log.rank(first), log.rankAfter(last)).take(end, count);
            return log.shown(keyspace, ranks, end);
        };
    }

    /** Reads the {@code COUNT} that may follow the first four words. */
    private static long count(Words words, long otherwise) {
        long count = otherwise;
        for (int at = 4; at < words.size(); at += 2) {
            if (!words.is(at, "COUNT")) {
                throw CommandError.syntax();
            }
            count = words.integer(at + 1);
        }
        return count;
    }

    private static Answer xdel(Keyspace keyspace, Words words) {
        StreamLog log = StreamLog.of(keyspace, words.get(1));
        if (!log.exists()) {
            return Answer.ZERO;
        }
        List<StreamId> ids = IntStream.range(2, words.size())
                .mapToObj(at -> StreamId.parse(words.text(at)))
                .toList();
        long removed = 0;
        for (StreamId id : ids) {
            removed += log.remove(id) ? 1 : 0;
        }
        if (removed > 0) {
            keyspace.notify('t', "xdel", words.get(1));
        }
        return Answer.integer(removed);
    }

    private static Answer xsetid(Keyspace keyspace, Words words) {
        StreamLog.Header asked = askedHeader(words);
        StreamLog log = StreamLog.existing(keyspace, words.get(1));
        StreamLog.Header former = log.header();
        checkNotBelow(asked.last(), former.highestDeleted(), "current max_deleted_entry_id");
        checkNotBelow(asked.last(), log.idAt(End.LAST), "the target stream top item");
        if (asked.added() >= 0 && asked.added() < log.size()) {
            throw new CommandError(
                    "ERR The entries_added specified in XSETID is smaller than the target stream length");
        }
        StreamId deleted = (asked.highestDeleted().equals(StreamId.LOWEST) ? former : asked).highestDeleted();
        log.put(new StreamLog.Header(asked.last(), deleted, (asked.added() < 0 ? former : asked).added()));
        keyspace.notify('t', "xsetid", words.get(1));
        return Answer.OK;
    }

    /** The arguments of {@code XSETID}, with the lowest id and -1 for those that are left out. */
    private static StreamLog.Header askedHeader(Words words) {
        StreamId last = StreamId.parse(words.text(2));
        StreamId deleted = StreamId.LOWEST;
        long added = -1;
        for (int at = 3; at < words.size(); at += 2) {
            switch (words.option(at)) {
                case "ENTRIESADDED" -> {
                    added = words.integer(at + 1);
                    if (added < 0) {
                        throw new CommandError("ERR entries_added must be positive");
                    }
                }
                case "MAXDELETEDID" -> deleted = StreamId.parse(words.text(at + 1));
                default -> throw CommandError.syntax();
            }
            checkNotBelow(last, deleted, "the provided max_deleted_entry_id");
        }
        return new StreamLog.Header(last, deleted, added);
    }

    private static void checkNotBelow(StreamId id, StreamId least, String what) {
        if (least.isAfter(id)) {
            throw new CommandError("ERR The ID specified in XSETID is smaller than " + what);
        }
    }

    private static Answer xinfo(Keyspace keyspace, Words words) {
        if (!words.is(1, "STREAM") && !words.is(1, "GROUPS")) {
            throw new CommandError(words.is(1, "CONSUMERS") ? NO_GROUPS : "ERR XINFO takes STREAM or GROUPS");
        }
        StreamLog log = StreamLog.existing(keyspace, words.get(2));
        List<Answer> facts = facts(log);
        if (words.size() == 3) {
            add(facts, "groups", Answer.ZERO);
            for (End end : End.values()) {
                add(facts, end == End.FIRST ? "first-entry" : "last-entry", log.shownAt(keyspace, end));
            }
        } else if (words.is(3, "FULL")) {
            long count = count(words, FULL_ENTRIES);
            Ranks ranks = count == 0 ? log.ranks() : log.ranks().take(End.FIRST, count < 0 ? FULL_ENTRIES : count);
            add(facts, "entries", log.shown(keyspace, ranks, End.FIRST));
            add(facts, "groups", Answer.EMPTY);
        } else {
            throw CommandError.syntax();
        }
        return words.is(1, "GROUPS") ? Answer.EMPTY : new Answer.Pairs(facts);
    }

    private static List<Answer> facts(StreamLog log) {
        StreamLog.Header header = log.header();
        List<Answer> facts = new ArrayList<>();
        add(facts, "length", Answer.integer(log.size()));
        // There is no radix tree, but clients expect these two fields.
        add(facts, "radix-tree-keys", Answer.ZERO);
        add(facts, "radix-tree-nodes", Answer.ZERO);
        add(facts, "last-generated-id", header.last().answer());
        add(facts, "max-deleted-entry-id", header.highestDeleted().answer());
        add(facts, "entries-added", Answer.integer(header.added()));
        add(facts, "recorded-first-entry-id", log.idAt(End.FIRST).answer());
        return facts;
    }

    private static void add(List<Answer> facts, String name, Answer value) {
        Collections.addAll(facts, Answer.bulk(name), value);
    }
}
