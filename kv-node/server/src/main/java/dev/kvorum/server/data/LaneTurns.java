package dev.kvorum.server.data;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.turn.Scheduler;
import dev.kvorum.server.thread.TurnBudget;
import java.util.function.Consumer;

/** Gives the programs of an event loop's lanes their part of its turns. */
record LaneTurns(TurnBudget turn, Consumer<ReplicationInput> lanes) implements Scheduler {

    @Override
    public boolean hasTime() {
        return turn.hasTimeFor(TurnBudget.Part.PROGRAMS);
    }

    @Override
    public boolean isOverdue() {
        return turn.isOverdue();
    }

    @Override
    public void resumeLater(long id, ClientRequest request) {
        String command = request.operation() instanceof Operation.Call call
                ? call.words().name()
                : "EXEC";
        turn.later(
                TurnBudget.Part.PROGRAMS,
                command,
                request.connection(),
                () -> lanes.accept(new ReplicationInput.Resumed(id)));
    }
}
