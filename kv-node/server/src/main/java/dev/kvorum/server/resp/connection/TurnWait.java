package dev.kvorum.server.resp.connection;

import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.resp.wire.InputBuffer;
import dev.kvorum.server.resp.wire.RespParser;
import dev.kvorum.server.thread.TurnBudget;

/** Lets the next command of one connection wait while the turn of its event loop is spent. */
final class TurnWait {

    private static final int SHORT_BYTES = 256;

    private final TurnBudget turn;
    private final Budget memory;
    private final RespParser parser;
    private final InputBuffer input;
    private final Runnable resume;
    private boolean isOn;

    TurnWait(RespLoop loop, RespParser parser, InputBuffer input, Runnable resume) {
        this.turn = TurnBudget.of(loop.context());
        this.memory = loop.budget();
        this.parser = parser;
        this.input = input;
        this.resume = resume;
    }

    boolean isOn() {
        return isOn;
    }

    /** Fresh input does not wait while the node may lack the memory to keep it, which would close the connection. */
    boolean begins(boolean isInputKept) {
        boolean isShort = !parser.isInCommand() && input.to() - input.from() <= SHORT_BYTES;
        isOn = !turn.hasTime() && (isInputKept || (memory.takesConnections() && !(isShort && turn.takeExtraCommand())));
        if (isOn && isShort) {
            turn.soon(input.nextWord(), this, this::end);
        } else if (isOn) {
            turn.later(TurnBudget.Part.CONNECTIONS, parser.isInCommand() ? "" : input.nextWord(), this, this::end);
        }
        return isOn;
    }

    private void end() {
        isOn = false;
        resume.run();
    }
}
