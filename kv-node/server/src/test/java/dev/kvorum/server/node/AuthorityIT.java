package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.CurrentRing;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the authority on three real nodes. Every node must accept commands for it, and clients must be able to read and
 * write while it is stopped.
 */
class AuthorityIT extends OnRealNodes {

    @Test
    void whatIsDecidedAtOneNodeHoldsAtEvery() throws Exception {
        startCluster();
        awaitRegistered(nodes, 0);
        assertThat(decide(nodes, 1, 0, new Command.OpenSession("first"))).isEqualTo(new CommandResult.SessionOpened(1));
        assertThat(decide(nodes, 2, 0, new Command.OpenSession("second")))
                .isEqualTo(new CommandResult.SessionOpened(2));
        assertThat(decide(nodes, 0, 1, new Command.DeclareBucket(BucketSettings.named("late"))))
                .isInstanceOfSatisfying(
                        CommandResult.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.SESSION_SUPERSEDED));
        assertThat(decide(nodes, 0, 2, new Command.DeclareBucket(BucketSettings.named("late"))))
                .isInstanceOf(CommandResult.Done.class);
        for (int node = 0; node < 3; node++) {
            int at = node;
            LoopbackNodes.awaitTrue("node " + node + " knows the bucket", () -> hasBucket(at));
        }
        for (int node = 0; node < 3; node++) {
            assertThat(nodes.http(node, "PUT", "late/keys/key-" + node).statusCode())
                    .isEqualTo(201);
            assertThat(nodes.http((node + 1) % 3, "GET", "late/keys/key-" + node)
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void everyNodeRegistersAndOneLeads() throws Exception {
        startCluster();
        nodes.awaitRegistered();
        NodeId leader = Objects.requireNonNull(view(nodes, 0).leader());
        assertThat(view(nodes, 1).leader()).isEqualTo(leader);
        assertThat(view(nodes, 2).leader()).isEqualTo(leader);
        nodes.restart(1);
        nodes.awaitLinked();
        LoopbackNodes.awaitTrue("the second start is registered", () -> boot(nodes, 0, 1) == 2);
    }

    @Test
    void withTheWholeGroupStoppedReadsAndWritesGoOn() throws Exception {
        startCluster();
        for (int node = 0; node < 3; node++) {
            nodes.endAuthority(node);
        }
        for (int key = 0; key < 60; key++) {
            set(key % 3, "calm" + key, "v" + key);
        }
        for (int key = 0; key < 60; key++) {
            assertThat(call((key + 1) % 3, "GET", "calm" + key)).contains("v" + key);
        }
    }

    static CommandResult decide(LoopbackNodes nodes, int node, long session, Command command) throws Exception {
        Decision decision =
                LoopbackNodes.await(nodes.server(node).process().ownCluster().decide(session, command));
        assertThat(decision).isInstanceOf(Decision.Answered.class);
        return ((Decision.Answered) decision).answer();
    }

    static AuthorityView view(LoopbackNodes nodes, int node) {
        return nodes.server(node).process().ownCluster().authority();
    }

    static void awaitRegistered(LoopbackNodes nodes, int node) {
        LoopbackNodes.awaitTrue("node " + node + " is registered", () -> boot(nodes, node, node) > 0);
    }

    /**
     * How often node {@code of} has started, according to the authority's state on {@code node}; 0 if it is not
     * registered there.
     */
    static long boot(LoopbackNodes nodes, int node, int of) {
        AuthorityState state = view(nodes, node).state();
        NodeId id = nodes.id(of);
        var entry = state.node(id);
        var start = entry == null ? null : entry.registered();
        return start == null ? 0 : start.boot();
    }

    private boolean hasBucket(int node) {
        @Nullable CurrentRing founded = nodes.server(node).process().founded();
        return founded != null && founded.bucket("late") != null;
    }
}
