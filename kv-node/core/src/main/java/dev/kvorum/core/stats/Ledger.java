package dev.kvorum.core.stats;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The latest counters that a node knows of each process in the cluster, also of those that have ended. Their sum
 * therefore does not fall when a node is silent or restarts. Nodes exchange entries, and of two with the same name the
 * higher stamp wins. Entries with other names hold what users have set, and are not added up.
 */
public final class Ledger {

    private static final String PROCESS = "process/";
    private static final String ENDED = "ended";

    /** A node that missed more folds than this, and kept running, would have the oldest of them counted twice. */
    private static final int MAX_FOLDED = 256;

    /**
     * One version of a name.
     *
     * @param folded the latest processes that the counters include; empty except in the sum of the ended ones
     */
    public record Entry(String name, long stamp, Counters counters, List<String> folded) {

        public void write(WireWriter out) {
            counters.write(out.putText(name).putVar(stamp));
            out.putList(folded, out::putText);
        }

        public static Entry read(WireReader in) {
            return new Entry(in.getText(), in.getVar(), Counters.read(in), in.getList(1, WireReader::getText));
        }

        /** The node whose process has counted this; null for other entries. */
        public @Nullable NodeId node() {
            return name.startsWith(PROCESS)
                    ? NodeId.parse(name.substring(PROCESS.length(), name.lastIndexOf('/')))
                    : null;
        }
    }

    private final TreeMap<String, Entry> entries = new TreeMap<>();

    /** The name of a process, which draws a random number when it starts. */
    public static String process(NodeId node, long random) {
        return PROCESS + node + '/' + Long.toHexString(random);
    }

    public @Nullable Entry get(String name) {
        return entries.get(name);
    }

    public List<Entry> all(String prefix) {
        return List.copyOf(entries.subMap(prefix, prefix + Character.MAX_VALUE).values());
    }

    /** Makes a version that replaces all that this ledger has seen, whatever the clock says. */
    public Entry put(long clusterMs, String name, Counters counters) {
        Entry entry = new Entry(name, nextStamp(clusterMs, name), counters, List.of());
        merge(entry);
        return entry;
    }

    public void merge(Entry entry) {
        if (lacks(entry.name, entry.stamp)) {
            entries.put(entry.name, entry);
            entry.folded.forEach(entries::remove);
        }
    }

    /** Whether this version would be news. */
    public boolean lacks(String name, long stamp) {
        Entry known = entries.get(name);
        return known == null ? !ended().folded.contains(name) : known.stamp < stamp;
    }

    public SortedMap<String, Long> stamps() {
        SortedMap<String, Long> stamps = new TreeMap<>();
        entries.forEach((name, entry) -> stamps.put(name, entry.stamp));
        return stamps;
    }

    public void forget(Predicate<String> isObsolete) {
        entries.keySet().removeIf(isObsolete);
    }

    /**
     * Moves the counters of ended processes into one entry, so that the ledger stays small. Call it only after hearing
     * from all nodes, because a later version of such a process is ignored.
     */
    public void fold(long clusterMs, Predicate<Entry> hasEnded) {
        List<Entry> gone = all(PROCESS).stream().filter(hasEnded).toList();
        if (gone.isEmpty()) {
            return;
        }
        Counters sum = new Counters().add(ended().counters);
        List<String> folded = new ArrayList<>(ended().folded);
        for (Entry entry : gone) {
            sum.add(entry.counters);
            folded.add(entry.name);
            entries.remove(entry.name);
        }
        List<String> latest = List.copyOf(folded.subList(Math.max(0, folded.size() - MAX_FOLDED), folded.size()));
        merge(new Entry(ENDED, nextStamp(clusterMs, ENDED), sum, latest));
    }

    /** The sum over all processes. */
    public Counters total() {
        Counters total = new Counters().add(ended().counters);
        all(PROCESS).forEach(entry -> total.add(entry.counters));
        return total;
    }

    private Entry ended() {
        return entries.getOrDefault(ENDED, new Entry(ENDED, 0, new Counters(), List.of()));
    }

    private long nextStamp(long clusterMs, String name) {
        Entry known = entries.get(name);
        return Math.max(clusterMs, known == null ? 1 : known.stamp + 1);
    }
}
