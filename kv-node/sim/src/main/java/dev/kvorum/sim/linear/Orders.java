package dev.kvorum.sim.linear;

import dev.kvorum.sim.linear.Unanswered.Alike;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All orders that explain a history up to some moment. A call is placed only when it ends, after any choice of the
 * other open calls. Of orders with the same result, only those are kept that spend the fewest unanswered calls, because
 * they can continue in every way in which the others can.
 */
final class Orders {
    private static final int MAX_RESULTS = 1_000_000;

    /** An answered call that has begun and not ended, with its bit in {@link Result#placed}. */
    private record Open(Call call, int bit, boolean onlyReads) {}

    private record Result(Content content, BitSet placed) {}

    private record Order(Result result, List<Alike> spent) {
        boolean spendsNoMoreThan(Order other) {
            if (spent.isEmpty() || spent.size() > other.spent.size()) {
                return spent.isEmpty();
            }
            List<Alike> left = new ArrayList<>(other.spent);
            return spent.stream().allMatch(left::remove);
        }
    }

    private final Unanswered unanswered = new Unanswered();
    private final List<Open> open = new ArrayList<>();
    private final BitSet bits = new BitSet();
    private List<Order> orders = List.of(new Order(new Result(Content.EMPTY, new BitSet()), List.of()));

    void begin(Call call) {
        if (call.isAnswered()) {
            int bit = bits.nextClearBit(0);
            bits.set(bit);
            open.add(new Open(call, bit, call.onlyReads()));
            open.sort(Comparator.comparingLong(any -> any.call().ended()));
        } else if (!call.onlyReads()) {
            unanswered.add(call);
        }
    }

    /** Places the calls that end before this time, and describes the first that fits nowhere. */
    Optional<String> endAllBefore(long time) {
        while (!open.isEmpty() && open.getFirst().call().ended() < time) {
            List<Order> next = placing(open.getFirst());
            Open ended = open.removeFirst();
            if (next.isEmpty()) {
                return Optional.of(describe(ended.call()));
            }
            bits.clear(ended.bit());
            orders = next;
            forgetSpentByAll();
        }
        return Optional.empty();
    }

    private List<Order> placing(Open ending) {
        Map<Result, List<Order>> tried = new LinkedHashMap<>();
        Map<Result, List<Order>> found = new LinkedHashMap<>();
        ArrayDeque<Order> queue = new ArrayDeque<>(orders);
        while (!queue.isEmpty()) {
            Order order = withReads(queue.removeFirst());
            if (order.result().placed().get(ending.bit())) {
                BitSet placed = flipped(order.result().placed(), ending);
                keep(found, new Order(new Result(order.result().content(), placed), order.spent()));
            } else if (keep(tried, order)) {
                extendByOpen(order, queue);
                extendByUnanswered(order, queue);
            }
            if (tried.size() > MAX_RESULTS) {
                throw new IllegalStateException("too many writes are open at once to judge " + ending.call());
            }
        }
        return found.values().stream().flatMap(List::stream).toList();
    }

    /** Places each open read that fits now. It changes nothing, so no order gains by placing it later. */
    private Order withReads(Order order) {
        Content content = order.result().content();
        BitSet placed = order.result().placed();
        for (Open read : open) {
            if (read.onlyReads()
                    && !placed.get(read.bit())
                    && content.equals(content.after(read.call().accesses()))) {
                placed = flipped(placed, read);
            }
        }
        return new Order(new Result(content, placed), order.spent());
    }

    private void extendByOpen(Order order, ArrayDeque<Order> queue) {
        Result result = order.result();
        for (Open next : open) {
            Content after = result.placed().get(next.bit())
                    ? null
                    : result.content().after(next.call().accesses());
            if (after != null) {
                queue.add(new Order(new Result(after, flipped(result.placed(), next)), order.spent()));
            }
        }
    }

    private void extendByUnanswered(Order order, ArrayDeque<Order> queue) {
        Result result = order.result();
        for (Alike next : unanswered.candidates(result.content())) {
            Content after = result.content().after(next.accesses);
            if (after != null && Collections.frequency(order.spent(), next) < next.count) {
                List<Alike> spent = new ArrayList<>(order.spent());
                spent.add(next);
                queue.add(new Order(new Result(after, result.placed()), spent));
            }
        }
    }

    private static boolean keep(Map<Result, List<Order>> kept, Order order) {
        List<Order> rivals = kept.computeIfAbsent(order.result(), none -> new ArrayList<>());
        for (Order rival : rivals) {
            if (rival.spendsNoMoreThan(order)) {
                return false;
            }
        }
        rivals.removeIf(order::spendsNoMoreThan);
        return rivals.add(order);
    }

    private void forgetSpentByAll() {
        for (Alike alike : orders.getFirst().spent()) {
            if (orders.stream().allMatch(order -> order.spent().contains(alike))) {
                unanswered.removeOne(alike);
                orders = orders.stream().map(order -> without(order, alike)).toList();
            }
        }
    }

    private static Order without(Order order, Alike alike) {
        List<Alike> spent = new ArrayList<>(order.spent());
        spent.remove(alike);
        return new Order(order.result(), spent);
    }

    private static BitSet flipped(BitSet placed, Open call) {
        BitSet next = (BitSet) placed.clone();
        next.flip(call.bit());
        return next;
    }

    private String describe(Call call) {
        var contents = orders.stream().map(order -> order.result().content().cells());
        return "no order explains " + call + "; the keys may hold "
                + contents.distinct().limit(5).toList() + ", and open are "
                + open.stream().map(Open::call).toList();
    }
}
