package dev.kvorum.core.node.changelog;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.step.Machine;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One node's share of the change log. It stores nothing durably: a new process begins a new recording, and the other
 * nodes' copies stand in for what the former one had.
 */
public final class LogRunner implements Machine<LogInput, LogEffect> {

    private final LogDesk desk;
    private final Recording recording;
    private final Pacemaker pacemaker;
    private final LogUpkeep upkeep;

    /** @param random names the recordings, so two processes must never share a seed */
    public LogRunner(NodeId self, LogConfig config, int lanes, RandomGenerator random) {
        desk = new LogDesk(self, config);
        recording = new Recording(desk, lanes, random);
        pacemaker = new Pacemaker(desk);
        upkeep = new LogUpkeep(desk);
    }

    /** About the size of the records and copies that the node keeps. */
    public long backlogBytes() {
        return recording.backlogBytes();
    }

    @Override
    public void step(long nowMs, LogInput input, Consumer<? super LogEffect> out) {
        desk.beginStep(nowMs, out);
        switch (input) {
            case LogInput.Observed seen -> desk.see(seen);
            case LogInput.FromLane(var news) -> recording.onNews(news);
            case LogInput.NotKept(long batch, String why) -> recording.onNotKept(batch, why);
            case LogInput.Result result -> desk.onResult(result);
        }
        recording.advance();
        pacemaker.advance();
        upkeep.advance();
    }
}
