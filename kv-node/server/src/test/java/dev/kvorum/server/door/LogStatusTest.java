package dev.kvorum.server.door;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.LogSettings;
import org.junit.jupiter.api.Test;

/** What a node says of a change log that the authority has not begun. */
class LogStatusTest {

    private static final LogSettings WANTED = new LogSettings(5_000, "store");

    @Test
    void anOlderNodeBlocksTheLogAndIsNamed() {
        LogStatus status = status(WANTED, 21);

        assertThat(status.state()).isEqualTo(ChangeLog.State.BLOCKED);
        assertThat(status.problem().code()).isEqualTo("nodes_too_old");
        assertThat(status.problem().message())
                .contains(
                        status.cluster().nodes().firstEntry().getValue().node().name());
        assertThat(status.isSettled()).isTrue();
    }

    @Test
    void withoutOneItIsStarting() {
        LogStatus status = status(WANTED, 22);

        assertThat(status.state()).isEqualTo(ChangeLog.State.STARTING);
        assertThat(status.intervalMs()).isEqualTo(5_000);
        assertThat(status.problem().isNone()).isTrue();
        assertThat(status(WANTED, 0).state()).isEqualTo(ChangeLog.State.STARTING);
    }

    @Test
    void aLogThatNobodyWantsIsNotShown() {
        assertThat(status(LogSettings.OFF, 21).exists()).isFalse();
    }

    private static LogStatus status(LogSettings wanted, int levelOfNodes) {
        var draft = new StateDraft(Rules.found(FakeNode.DOCUMENT));
        draft.nodes.replaceAll((_, node) ->
                new NodeEntry(node.node(), node.state(), node.registered(), node.seat(), levelOfNodes, node.former()));
        return new LogStatus(draft.toState(), wanted, 0, 0, 0);
    }
}
