package dev.kvorum.sim.world;

import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.overload.BackgroundScheduler;

/** Runs the scheduler of one process. Simulated work takes no CPU time, so only latency and pauses lower the share. */
final class BackgroundShell {

    private static final BackgroundScheduler.Cpu CPU = new BackgroundScheduler.Cpu(1_000, false);

    final BackgroundScheduler scheduler = new BackgroundScheduler(BackgroundScheduler.DEFAULT_MIN_PER_MILLE);

    private final Node node;
    private int toldPerMille = BackgroundScheduler.FULL_PER_MILLE;

    BackgroundShell(Node node) {
        this.node = node;
        node.later(BackgroundScheduler.WINDOW_MS * 1_000L, this::endWindow);
    }

    private void endWindow() {
        scheduler.endWindow(node.nowMs(), CPU, node.decided().state().history().running() != null);
        if (scheduler.sharePerMille() != toldPerMille) {
            toldPerMille = scheduler.sharePerMille();
            node.authority().step(new AuthorityGroupInput.BackgroundShare(toldPerMille));
        }
        node.later(BackgroundScheduler.WINDOW_MS * 1_000L, this::endWindow);
    }
}
