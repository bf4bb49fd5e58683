package dev.kvorum.core.pubsub;

import dev.kvorum.core.ring.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells the linked nodes of this broker's changes, and runs tasks once they all know them. */
final class Announcements {
    /** A node that takes longer to confirm is not waited for again until it has confirmed something. */
    static final int PATIENCE_MS = 1_000;

    private static final class Link {
        boolean isInformed;
        boolean isLate;
        long seen;
    }

    private record Task(long mark, long untilMs, Runnable work) {}

    private final Consumer<BrokerEffect> out;
    private final TreeMap<NodeId, Link> links = new TreeMap<>();
    private final ArrayDeque<Task> tasks = new ArrayDeque<>();
    private long mark;
    private boolean hasNews;

    Announcements(Consumer<BrokerEffect> out) {
        this.out = out;
    }

    void onOpened(NodeId node) {
        links.put(node, new Link());
    }

    void onClosed(NodeId node) {
        links.remove(node);
    }

    boolean isLinked(NodeId node) {
        return links.containsKey(node);
    }

    void onDropped(NodeId node) {
        Link link = links.get(node);
        if (link != null) {
            link.isInformed = false;
        }
    }

    void onSeen(NodeId node, long number) {
        Link link = Objects.requireNonNull(links.get(node));
        link.seen = number;
        link.isLate = false;
    }

    /** Sends the whole state to each node that is newly linked, or has missed a change. */
    void inform(Supplier<List<BrokerMessage>> state) {
        links.forEach((node, link) -> {
            if (!link.isInformed) {
                link.isInformed = true;
                out.accept(new BrokerEffect.Send(node, new BrokerMessage.Reset()));
                state.get().forEach(message -> out.accept(new BrokerEffect.Send(node, message)));
                out.accept(new BrokerEffect.Send(node, new BrokerMessage.Mark(mark)));
            }
        });
    }

    void tell(BrokerMessage change) {
        hasNews = true;
        links.forEach((node, link) -> {
            if (link.isInformed) {
                out.accept(new BrokerEffect.Send(node, change));
            }
        });
    }

    void whenKnown(long nowMs, Runnable work) {
        if (hasNews) {
            tell(new BrokerMessage.Mark(++mark));
            hasNews = false;
        }
        tasks.add(new Task(mark, nowMs + PATIENCE_MS, work));
    }

    void runDue(long nowMs) {
        while (!tasks.isEmpty()) {
            Task first = tasks.getFirst();
            for (Link link : links.values()) {
                link.isLate |= link.seen < first.mark() && nowMs >= first.untilMs();
                if (link.seen < first.mark() && !link.isLate) {
                    return;
                }
            }
            tasks.remove().work().run();
        }
    }
}
