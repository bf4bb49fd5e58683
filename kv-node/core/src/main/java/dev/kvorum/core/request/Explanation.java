package dev.kvorum.core.request;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What was done for one request that asked for an explanation. It holds no value and no digest of one, so it tells
 * nothing about the data to a user who may only write.
 *
 * @param path the names of the nodes that the request passed, from the client's node to the coordinator
 * @param source where the coordinator found its own copy
 * @param asked what the coordinator asked of replicas, itself included, in order
 */
public record Explanation(
        List<String> path, int shard, Source source, List<Asked> asked, Times times, Locking locking) {

    /** Marks the shard in the binary form if the locking follows, which older releases could not read. */
    private static final int WITH_LOCKING = 1 << 16;

    public enum Source {
        /** The request ended before its key was looked up. */
        NONE,
        MEMORY,
        /** Read from the store by a thread that may wait for the disk. A cache below may have spared it that. */
        DISK
    }

    public enum Purpose {
        READ,
        WRITE,
        HINT,
        REPAIR,
        PROPOSE,
        CONFIRM
    }

    public enum State {
        /** The client was answered first. */
        PENDING,
        ANSWERED,
        REFUSED
    }

    /**
     * One request to a replica.
     *
     * @param version the version that the replica had, or that it was sent; empty if the messages do not show it
     * @param tookUs until its answer; 0 while it is pending
     */
    public record Asked(String node, Purpose purpose, State state, String version, long tookUs) {

        private Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("node", node);
            fields.put("for", word(purpose));
            fields.put("state", word(state));
            if (!version.isEmpty()) {
                fields.put("version", version);
            }
            if (state != State.PENDING) {
                fields.put("tookUs", tookUs);
            }
            return fields;
        }

        private static Asked read(WireReader in) {
            return new Asked(
                    in.getText(), in.getEnum(Purpose.values()), in.getEnum(State.values()), in.getText(), in.getVar());
        }

        private void write(WireWriter out) {
            out.putText(node).putEnum(purpose).putEnum(state).putText(version).putVar(tookUs);
        }
    }

    /**
     * What the request waited for. Each microsecond counts once, for the first of these that applies.
     *
     * @param syncUs the coordinator's own write
     * @param lookUpUs the coordinator's own read
     * @param networkUs other nodes, which includes their queues and disks
     * @param queueUs anything else, such as earlier requests or the choice of a home
     */
    public record Times(long syncUs, long lookUpUs, long networkUs, long queueUs) {

        public long totalUs() {
            return syncUs + lookUpUs + networkUs + queueUs;
        }
    }

    /**
     * What a request has met in a bucket with {@code crossSlot}. All but the wait are 0 if it stayed in one slot.
     *
     * @param waitUs the part of its {@link Times} in which it waited for locks, in whole milliseconds
     * @param convoy how many requests shared its locks and its commit, itself included
     */
    public record Locking(long waitUs, long slots, long attempts, long convoy) {

        public static final Locking NONE = new Locking(0, 0, 0, 0);

        /** With the wait of both, and the later one's other figures if it has any. */
        public Locking then(Locking later) {
            Locking last = later.slots == 0 ? this : later;
            return new Locking(waitUs + later.waitUs, last.slots, last.attempts, last.convoy);
        }
    }

    /** The replicas that had acknowledged a read repair when the client was answered. */
    public List<String> repaired() {
        return asked.stream()
                .filter(one -> one.purpose == Purpose.REPAIR && one.state == State.ANSWERED)
                .map(Asked::node)
                .distinct()
                .toList();
    }

    /** The form that both doors show. Each value is a string, a long, or a list of strings or of such maps. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("shard", (long) shard);
        fields.put("source", word(source));
        fields.put("asked", asked.stream().map(Asked::fields).toList());
        fields.put("repaired", repaired());
        fields.put("queueUs", times.queueUs);
        fields.put("lookUpUs", times.lookUpUs);
        fields.put("networkUs", times.networkUs);
        fields.put("syncUs", times.syncUs);
        if (!locking.equals(Locking.NONE)) {
            fields.put("lockWaitUs", locking.waitUs);
        }
        if (locking.slots > 0) {
            fields.put("slots", locking.slots);
            fields.put("attempts", locking.attempts);
            fields.put("convoy", locking.convoy);
        }
        return fields;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static Explanation read(WireReader in) {
        List<String> path = in.getList(1, WireReader::getText);
        int marked = (int) in.getVar();
        int shard = marked & ~WITH_LOCKING;
        return new Explanation(
                path,
                shard,
                in.getEnum(Source.values()),
                in.getList(5, Asked::read),
                new Times(in.getVar(), in.getVar(), in.getVar(), in.getVar()),
                marked == shard ? Locking.NONE : new Locking(in.getVar(), in.getVar(), in.getVar(), in.getVar()));
    }

    void write(WireWriter out) {
        out.putList(path, out::putText);
        int mark = locking.equals(Locking.NONE) ? 0 : WITH_LOCKING;
        out.putVar(shard | mark).putEnum(source).putList(asked, one -> one.write(out));
        out.putVar(times.syncUs).putVar(times.lookUpUs).putVar(times.networkUs).putVar(times.queueUs);
        if (mark != 0) {
            out.putVar(locking.waitUs).putVar(locking.slots);
            out.putVar(locking.attempts).putVar(locking.convoy);
        }
    }
}
