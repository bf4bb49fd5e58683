package dev.kvorum.core.node.connection;

import dev.kvorum.core.request.Presence;

/**
 * Decides whether a connection reads from its socket while its commands have to wait. Normally it does not, which slows
 * the client down. But many clients send a whole pipeline before they read a reply, and would then wait for ever. So
 * while a client takes no replies, its commands are read into the node's memory.
 */
final class Intake {
    /** A client that takes no reply for this long is taken to be still sending. */
    static final int STALL_MS = 50;

    private final Shell shell;
    private final Input input;
    private final Output output;
    private final ClientMemory memory;
    private final BrokenPipeline broken;
    private boolean isPaused;
    private boolean isLookDue;

    Intake(Shell shell, Input input, Output output, ClientMemory memory, BrokenPipeline broken) {
        this.shell = shell;
        this.input = input;
        this.output = output;
        this.memory = memory;
        this.broken = broken;
    }

    void flow() {
        if (isPaused) {
            isPaused = false;
            broken.onReadingAgain(shell.nowMs());
            input.resume();
        }
    }

    /** @param lookAgain is called once a paused client may have stalled, of which no event would tell */
    void hold(Runnable lookAgain) {
        long stalledMs = output.stalledMs();
        // After a stall of the node, the client's close may be stuck behind what the socket had no room for.
        boolean mustRead = stalledMs >= STALL_MS || shell.presence().state(shell.nowMs()) == Presence.State.IN_DOUBT;
        if ((mustRead && memory.hasSpareForInput()) || (broken.isOn() && !input.hasCommands())) {
            flow();
        } else if (!isPaused) {
            isPaused = true;
            input.pause();
        }
        if (!isLookDue && isPaused && stalledMs >= 0 && stalledMs < STALL_MS) {
            isLookDue = true;
            shell.after(STALL_MS, () -> {
                isLookDue = false;
                lookAgain.run();
            });
        }
    }
}
