package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.connection.Input;
import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.access.Visitors;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.wire.EarlyArguments;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.InputBuffer;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.RespClient;
import dev.kvorum.server.resp.wire.RespParser;
import dev.kvorum.server.thread.TurnBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.vertx.core.internal.net.NetSocketInternal;
import java.util.Locale;

/**
 * Reads the socket of one connection, and runs each command when the {@link Connection} asks for it.
 *
 * <p>It uses Vert.x's internal socket API, which hands over the read buffer without copying and flushes once per read.
 * With pipelines of 16 commands, that serves about a fifth more SETs per second than the public API.
 */
final class CommandReader implements Input {
    private static final int SHORT_BYTES = 256;

    final RespConnection connection;
    private final RespLoop loop;
    private final NetSocketInternal socket;
    private final Interpreter commands;
    private final Connection machine;
    private final Admission admission;
    private final InputBuffer input;
    private final RespParser parser;
    private final Arguments arguments;
    private final CommandFiles files;
    private final TurnBudget turn;
    private final Runnable onReady;
    private final SocketEvents events;
    private long halfSinceMs;
    private boolean hasProgressed;
    private boolean isRunning;
    private boolean awaitsTurn;

    CommandReader(RespLoop loop, NetSocketInternal socket, Interpreter commands, Visitors visitors) {
        this.loop = loop;
        this.socket = socket;
        this.commands = commands;
        Channel channel = socket.channelHandlerContext().channel();
        var timer = new CommandTimer(loop.commandMeter());
        var choices = new Choices(loop.node(), visitors.enter(channel, this::abort));
        var shell = new LoopShell(loop, socket, RespClient.on(channel, loop.nowMs(), timer::onError), choices, this);
        this.machine = shell.machine;
        this.files = new CommandFiles(loop, channel, machine.replies(), shell.onReady);
        this.parser = new RespParser(
                loop.config().respArrayElements(),
                new EarlyArguments(loop.budget(), loop.shared(), loop.config().halfRequestBytes()),
                files.arguments,
                commands::argumentMostBytes);
        this.arguments = new Arguments(parser);
        this.input = new InputBuffer(loop.shared(), loop.budget().clients());
        this.turn = TurnBudget.of(loop.context());
        this.onReady = shell.onReady;
        this.connection = new RespConnection(new Responder(shell, timer), input, parser);
        this.admission = connection.admission();
        socket.messageHandler(this::onMessage);
        socket.exceptionHandler(broken -> abort());
        socket.shutdownHandler(stopping -> connection.leave());
        Runnable halfClosed = loop.onLoop(shell.guarded(Connection::onHalfClosed));
        this.events = SocketEvents.watch(
                socket.channelHandlerContext(),
                () -> {
                    shell.presence().onClosed(loop.nowMs());
                    halfClosed.run();
                },
                loop.onLoop(shell.onReady));
    }

    @Override
    public boolean isEmpty() {
        return input.isEmpty();
    }

    @Override
    public boolean isInCommand() {
        return (parser.isInCommand() && !isRunning) || parser.isSkippingUnrefused();
    }

    @Override
    public boolean hasUndelivered() {
        return events.hasUndelivered();
    }

    @Override
    public boolean isDelayed() {
        return admission.isWaiting() || awaitsTurn || files.isBehind();
    }

    @Override
    public boolean awaitsLoopTurn() {
        return awaitsTurn;
    }

    @Override
    public Attempt runNext() {
        // Before it is admitted, a connection that waited with its pipeline would be closed for keeping it.
        if (!admission.mayParse() || (admission.isAdmitted() && beginsTurnWait(machine.isHeld()))) {
            return Attempt.DELAYED;
        }
        parser.limitTo(admission.isAdmitted() ? RespParser.Stage.ADMITTED : RespParser.Stage.BEFORE_LOGIN);
        RespParser.Step step = parser.next(input.bytes(), input.from(), input.to());
        input.consume(parser.consumed());
        switch (step) {
            case NEED_MORE -> {
                return input.showMore() ? Attempt.PROGRESSED : Attempt.INCOMPLETE;
            }
            case COMMAND -> run();
            case REFUSED -> refuseSkipped(commands.skipped(parser.skippedName(), parser.problem()));
            case SKIPPED -> {}
            case NO_ROOM -> refuseSkipped(ErrorLines.NO_ROOM);
            case NEEDS_LOGIN -> connection.refuseAndEnd(admission.refusal("large command") + "; " + parser.problem());
            case MALFORMED -> connection.refuseAndEnd("ERR " + parser.problem());
        }
        files.afterCommand(connection.session());
        admission.afterCommand();
        parser.forget();
        hasProgressed = true;
        return Attempt.PROGRESSED;
    }

    @Override
    public void keepRest() {
        if (!input.keepRest()) {
            endWithinCommand(ErrorLines.NO_ROOM);
        } else if (!admission.mayKeep(input.keptBytes())) {
            connection.endWhenAnswered();
        }
        if ((input.isEmpty() && !parser.isInCommand()) || machine.isHeld()) {
            halfSinceMs = 0;
        } else if (hasProgressed || halfSinceMs == 0 || files.arguments.hasProgressed()) {
            halfSinceMs = loop.nowMs();
        }
        hasProgressed = false;
    }

    @Override
    public void discard() {
        input.release();
        parser.forget();
        halfSinceMs = 0;
    }

    @Override
    public void pause() {
        socket.pause();
        // After pause() alone, Vert.x would read up to eight more times, and keep in memory what arrived.
        connection.channel().config().setAutoRead(false);
    }

    @Override
    public void resume() {
        connection.channel().config().setAutoRead(true);
        socket.resume();
    }

    /** Called about once a second. */
    void sweep(long nowMs) {
        try {
            connection.listening().sweep();
            int timeoutMs = loop.config().halfRequestTimeoutMs();
            if (halfSinceMs != 0 && nowMs - halfSinceMs > timeoutMs) {
                endWithinCommand("ERR Protocol error: request is not complete after " + timeoutMs + " ms");
            }
            machine.onTick();
        } catch (Throwable bug) {
            connection.fail(bug);
        }
    }

    void onClosed() {
        connection.output().release();
        machine.onClosed();
        connection.session().discard();
        connection.listening().leave();
        files.onClosed();
    }

    /**
     * Lets the next command wait if the turn of the event loop is spent. Fresh input does not wait while the node may
     * lack the memory to keep it, which would close the connection.
     */
    private boolean beginsTurnWait(boolean isInputKept) {
        boolean isShort = !parser.isInCommand() && input.to() - input.from() <= SHORT_BYTES;
        awaitsTurn = !turn.hasTime()
                && (isInputKept || (loop.budget().takesConnections() && !(isShort && turn.takeExtraCommand())));
        if (awaitsTurn && isShort) {
            turn.soon(input.nextWord(), this, this::endTurnWait);
        } else if (awaitsTurn) {
            turn.later(
                    TurnBudget.Part.CONNECTIONS, parser.isInCommand() ? "" : input.nextWord(), this, this::endTurnWait);
        }
        return awaitsTurn;
    }

    private void endTurnWait() {
        awaitsTurn = false;
        onReady.run();
    }

    private void abort() {
        connection.abort();
    }

    private void onMessage(Object message) {
        ByteBuf received = (ByteBuf) message;
        events.onDelivered();
        loop.commandMeter().received(received.readableBytes());
        connection.presence().onBytes(loop.nowMs(), received.readableBytes());
        try {
            machine.onBytes(() -> {
                if (!input.append(received)) {
                    endWithinCommand(ErrorLines.NO_ROOM);
                }
            });
        } catch (Throwable bug) {
            connection.fail(bug);
        } finally {
            received.release();
        }
    }

    /**
     * Ends the connection because the rest of a command is late, or there was no memory for it. A library would take an
     * error for the reply to that command, and send only those behind it again (C6).
     */
    private void endWithinCommand(String error) {
        CurrentRing ring = connection.choices().founded();
        CurrentRing.Bucket bucket = ring == null ? null : connection.choices().bucket(ring);
        if (bucket != null && machine.pipeline().failsAsAWhole(bucket.settings())) {
            loop.meter().refused(error);
            machine.interrupt();
            machine.unblock(Answer.NIL_ARRAY);
        } else {
            connection.refuseAndEnd(error);
        }
    }

    private void run() {
        if (arguments.count() == 0) {
            return;
        }
        loop.meter().command();
        connection.listening().onCommand();
        connection.choices().onCommand();
        files.beforeCommand();
        isRunning = true;
        try {
            commands.run(connection, arguments);
        } catch (Refusal refusal) {
            connection.refuse(refusal.line());
        } finally {
            isRunning = false;
        }
        if (!machine.runsAlone()) {
            connection.timer().afterCommand();
        }
    }

    /** A login that was too large to be read has failed like any other. */
    private void refuseSkipped(String line) {
        String name = parser.skippedName().toLowerCase(Locale.ROOT);
        connection.choices().onCommand();
        Spec spec = Specs.named(name.toUpperCase(Locale.ROOT));
        if (spec != null && spec.onlyReads()) {
            connection.choices().onRead();
        }
        if (name.equals("auth") || name.equals("hello")) {
            admission.visitor().awaitPassword();
        } else if (name.startsWith("kv.") && line.equals(ErrorLines.NO_ROOM)) {
            // Its prefixes may have named any bucket.
            machine.pipeline().onRefused(null, Gate.REFUSAL);
        }
        connection.refuse(line);
    }
}
