package dev.kvorum.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.FakeNode;
import dev.kvorum.server.door.MemberRow;
import dev.kvorum.server.door.NodeView;
import org.junit.jupiter.api.Test;

/** Tests when missing links make a node unready. */
class IsolationTest {

    private static final long LONG_MS = Isolation.PATIENCE_MS;

    private final FakeNode node = new FakeNode();

    @Test
    void linksThatHaveJustClosedLeaveTimeForGossipToNoticeAKill() {
        node.lackLinks(LONG_MS - 1, member(1, "alive", LONG_MS), member(2, "alive", LONG_MS));
        assertThat(Isolation.reason(node)).isNull();

        node.lackLinks(LONG_MS, member(1, "alive", LONG_MS), member(2, "alive", LONG_MS));
        assertThat(Isolation.reason(node)).startsWith("cannot replicate with node-1, node-2");
    }

    @Test
    void membersThatHaveJustReturnedGetTimeToConnect() {
        node.lackLinks(LONG_MS, member(1, "alive", 10), member(2, "alive", 10));

        assertThat(Isolation.reason(node)).isNull();
    }

    @Test
    void aNewProcessIsUnreadyUntilItsLinksOpenButReportsNoneAsMissingYet() {
        node.lackLinks(NodeView.NEVER, member(1, "alive", 10), member(2, "alive", 10));

        assertThat(Isolation.reason(node)).isNotNull();
        assertThat(node.members()).noneMatch(member -> Isolation.isUnlinked(node, member));
    }

    @Test
    void membersThatAreDownMakeNobodyUnready() {
        node.lackLinks(NodeView.NEVER, member(1, "dead", LONG_MS), member(2, "suspect", LONG_MS));
        assertThat(Isolation.reason(node)).isNull();

        node.lackLinks(NodeView.NEVER, member(1, "dead", LONG_MS), member(2, "alive", LONG_MS));
        assertThat(Isolation.reason(node)).isNull();
    }

    private static MemberRow member(int number, String state, long sinceMs) {
        return new MemberRow(FakeNode.id(number), "node-" + number, "zone", state, 1, "127.0.0.1", 1, sinceMs, 100);
    }
}
