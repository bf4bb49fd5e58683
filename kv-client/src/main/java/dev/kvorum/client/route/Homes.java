package dev.kvorum.client.route;

import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The cluster's topology as one node saw it at one moment: all nodes, and the home of each slot. */
public record Homes(List<Address> nodes, List<Range> ranges) {

    /**
     * Asks a node for the topology. {@code CLUSTER SLOTS} would not do, because it omits the nodes that are the home of
     * no slot at the moment.
     */
    public static final Request QUESTION = Request.Resp.of(Request.Purpose.PROBE, "CLUSTER", "NODES");

    private static final Pattern LINE = Pattern.compile("\\S+ (\\S+):(\\d+)@\\S+(?: \\S+){6}([-\\d ]*)");
    private static final Pattern RANGE = Pattern.compile("(\\d+)(?:-(\\d+))?");

    /** The slots from {@code first} to {@code last}, both included, and their home. */
    public record Range(int first, int last, Address home) {

        public Range {
            if (first > last || last >= Slots.COUNT) {
                throw new IllegalArgumentException(first + "-" + last + " is no range of slots");
            }
        }
    }

    /**
     * Parses a node's answer to {@code CLUSTER NODES}.
     *
     * @throws IllegalArgumentException if the text is something else
     */
    public static Homes parse(String text) {
        List<Address> nodes = new ArrayList<>();
        List<Range> ranges = new ArrayList<>();
        for (String line : text.lines().toList()) {
            Matcher fields = LINE.matcher(line);
            if (!fields.matches()) {
                throw new IllegalArgumentException("not a line of CLUSTER NODES: " + line);
            }
            Address node = new Address(fields.group(1), Integer.parseInt(fields.group(2)));
            nodes.add(node);
            Matcher range = RANGE.matcher(fields.group(3));
            while (range.find()) {
                String last = Objects.requireNonNullElse(range.group(2), range.group(1));
                ranges.add(new Range(Integer.parseInt(range.group(1)), Integer.parseInt(last), node));
            }
        }
        return new Homes(List.copyOf(nodes), List.copyOf(ranges));
    }

    /**
     * The topology for a client that has asked at this address. A standalone node calls itself 127.0.0.1, and does not
     * know to which host and port its container is mapped.
     */
    Homes toldBy(Address asked) {
        boolean isStandalone = nodes.size() == 1 && nodes.get(0).host().equals("127.0.0.1") && isComplete();
        return isStandalone ? new Homes(List.of(asked), List.of(new Range(0, Slots.COUNT - 1, asked))) : this;
    }

    /** Whether every slot has a home. */
    public boolean isComplete() {
        return ranges.stream()
                        .mapToInt(range -> range.last() - range.first() + 1)
                        .sum()
                == Slots.COUNT;
    }
}
