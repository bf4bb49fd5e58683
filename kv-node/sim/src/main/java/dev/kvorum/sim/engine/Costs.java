package dev.kvorum.sim.engine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/** Counts what each part of each node sends, and the real time that its machines take. Nothing in a run reads it. */
public final class Costs {

    /** The machines of a node. */
    public enum Part {
        LANES,
        MEMBERSHIP,
        AUTHORITY
    }

    /** What one part of one node has cost so far. */
    public static final class Account {
        public long messages;
        public long bytes;
        public long storedBytes;
        public long nanos;
    }

    private final ArrayDeque<Account> open = new ArrayDeque<>();
    private final Account simulator = new Account();
    private final Map<Part, Account[]> accounts = new EnumMap<>(Part.class);
    private LongSupplier nanoClock = () -> 0;
    private long sinceNanos;

    public Costs(int nodes) {
        for (Part part : Part.values()) {
            accounts.put(part, new Account[nodes]);
        }
        reset();
        open.push(simulator);
    }

    public void timeBy(LongSupplier clock) {
        nanoClock = clock;
    }

    public void reset() {
        for (Account[] ofPart : accounts.values()) {
            Arrays.setAll(ofPart, _ -> new Account());
        }
    }

    public Account of(int node, Part part) {
        return Objects.requireNonNull(accounts.get(part))[node];
    }

    public void onSent(int node, Part part, int messages, int bytes) {
        of(node, part).messages += messages;
        of(node, part).bytes += bytes;
    }

    /** Charges the time until {@link #end} to this part, except for what begins and ends in between. */
    public void begin(int node, Part part) {
        charge();
        open.push(of(node, part));
    }

    /** Charges the time until {@link #end} to no node. */
    public void beginCheck() {
        charge();
        open.push(simulator);
    }

    public void end() {
        charge();
        open.pop();
    }

    private void charge() {
        long nowNanos = nanoClock.getAsLong();
        open.getFirst().nanos += nowNanos - sinceNanos;
        sinceNanos = nowNanos;
    }
}
