package dev.kvorum.server.resp.connection;

import dev.kvorum.server.door.DoorBugs;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.resp.wire.EarlyArguments;
import dev.kvorum.server.resp.wire.InputBuffer;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespClient;
import dev.kvorum.server.resp.wire.RespParser;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.vertx.core.internal.net.NetSocketInternal;
import java.util.function.BooleanSupplier;

/**
 * The RESP connection of one client. Commands on the same key take effect in the order in which they were sent, and
 * replies leave in the order of all commands. Commands are held while too many replies are pending or the client does
 * not read them; {@link Intake} decides whether the connection reads on meanwhile.
 *
 * <p>It uses Vert.x's internal socket API, which hands over the read buffer without copying and flushes once per read.
 * With pipelines of 16 commands, that serves about a fifth more SETs per second than the public API.
 */
public final class RespConnection {

    /** The error for a command that would fit into the node's memory, if other clients had not taken it. */
    public static final String NO_ROOM = "BUSY overloaded this node is short of memory; try again";

    private final RespLoop loop;
    private final NetSocketInternal socket;
    private final RespClient client;
    private final RespParser parser;
    private final Arguments arguments;
    final InputBuffer input;
    private final RespOutput output;
    private final Intake intake;
    private final SocketEvents events;
    private final CommandFiles files;
    final Requests store;
    private final Pipeline pipeline;
    private final Admission admission;
    private final Session session = new Session(this);
    final ReplyQueue owed = new ReplyQueue(session.timer());
    private final Listening listening = new Listening(this);

    private final TurnWait turnWait;
    long lastReadMs;
    private long halfSinceMs;
    private long turnNs;

    private boolean progress;
    private boolean inTurn;
    private boolean flushDue;
    private boolean held;
    private boolean halfClosed;
    private boolean leaving;
    private boolean ending;
    private boolean brokenOff;
    private boolean closed;

    RespConnection(RespLoop loop, NetSocketInternal socket) {
        this.loop = loop;
        this.socket = socket;
        this.lastReadMs = loop.nowMs();
        this.client = RespClient.on(channel(), lastReadMs, session.timer()::onError);
        this.files = new CommandFiles(loop, channel(), owed, this::onDrained);
        this.parser = new RespParser(
                loop.config().respArrayElements(),
                new EarlyArguments(loop.budget(), loop.shared(), loop.config().halfRequestBytes()),
                files.arguments,
                loop.commands()::argumentMostBytes);
        this.arguments = new Arguments(parser);
        this.input = new InputBuffer(loop.shared(), loop.budget().clients());
        this.output = new RespOutput(socket, client, loop, loop.onLoop(this::onDrained), this::abort);
        this.store = loop.requests().admitted().ofConnection(this::owesPresentReplies);
        this.pipeline = new Pipeline(loop, this);
        this.intake = new Intake(socket, loop, output, this::lookAgain, pipeline::hasSeveralCommands);
        this.turnWait = new TurnWait(loop, parser, input, this::onDrained);
        this.admission = new Admission(this, loop.enter(socket, this::abort));
        socket.messageHandler(this::onMessage);
        socket.closeHandler(gone -> onClosed());
        socket.exceptionHandler(broken -> socket.close());
        socket.shutdownHandler(stopping -> leave());
        this.events = SocketEvents.watch(
                socket.channelHandlerContext(), loop.onLoop(this::onHalfClosed), loop.onLoop(this::onDrained));
    }

    public RespLoop loop() {
        return loop;
    }

    public RespClient client() {
        return client;
    }

    public Channel channel() {
        return socket.channelHandlerContext().channel();
    }

    public Pipeline pipeline() {
        return pipeline;
    }

    public Session session() {
        return session;
    }

    public Listening listening() {
        return listening;
    }

    public Admission admission() {
        return admission;
    }

    RespOutput output() {
        return output;
    }

    /** When the commands that are being carried out were received, on the clock of {@link System#nanoTime}. */
    long turnNs() {
        return turnNs;
    }

    /** Replies to the command that is being carried out. */
    public void reply(Reply reply) {
        if (owed.isEmpty()) {
            reply.writeTo(output.writer());
        } else {
            replyLater().set(reply);
        }
    }

    /**
     * Reserves the present command's place in the order of replies. The caller supplies the reply later, through {@link
     * #answered(PendingReply.Later, Reply)}.
     */
    public PendingReply.Later replyLater() {
        PendingReply.Later pending = new PendingReply.Later(output);
        owed.add(pending);
        return pending;
    }

    public void answered(PendingReply.Later pending, Reply reply) {
        pending.set(reply);
        advance();
    }

    /** Submits a multi-key command that has already passed the gate. The client gets one reply for all keys. */
    void submitAll(ManyKeysReply pending) {
        // The early arguments have become the command's keys and values, and must not be charged twice.
        parser.forget();
        if (!pending.takeMemory()) {
            throw new Refusal(NO_ROOM);
        }
        owed.add(pending);
        pipeline.submitAll(pending);
        advance();
    }

    /** Accepts no more commands, and closes the connection when all pending replies have been written. */
    public void endWhenAnswered() {
        ending = true;
        if (!inTurn) {
            flush();
        }
    }

    /** Whether the client has sent nothing since this time, and would lose nothing but the connection if it closed. */
    public boolean isIdleSince(long ms) {
        boolean isServed = !ending && !held && !hasInput() && !events.hasUndelivered() && owed.isEmpty();
        boolean hasState = session.hasTransaction() || listening.waits();
        return lastReadMs <= ms && isServed && !hasState && !output.hasUnsent() && output.isFlushed();
    }

    /** Whether replies are on their way, and the socket has not refused them for this long. */
    public boolean isSendingReplies(long pauseMs) {
        return (output.hasUnsent() || !output.isFlushed() || !owed.isEmpty())
                && output.stalledMs(loop.nowMs()) < pauseMs;
    }

    /** No reply leaves the queue while an earlier one is streamed. */
    private BooleanSupplier owesPresentReplies() {
        long last = owed.removed + owed.size();
        return () -> !closed && (owed.removed < last || (owed.removed == last && !output.isFlushed()));
    }

    /** The node is stopping: closes the connection when everything that the client has sent is answered. */
    public void leave() {
        leaving = true;
        listening.stopWaiting();
        flush();
    }

    /** Closes the connection in place of a reply or its rest. A later reply would be taken for it, so none follows. */
    public void breakOff() {
        brokenOff = true;
        ending = true;
        output.flush();
        pipeline.stopAndThen(socket::close);
    }

    /** Closes the connection after an exception in the door. Pending replies are dropped when they are complete. */
    public void fail(Throwable bug) {
        if (!closed) {
            DoorBugs.log("the RESP client " + socket.remoteAddress(), bug);
        }
        abort();
    }

    /** Closes the connection at once. Vert.x's own close would wait until the client has read all replies. */
    public void abort() {
        closed = true;
        ending = true;
        output.close();
        var _ = socket.channelHandlerContext().close();
    }

    /**
     * Called about once a second: ends a connection that is idle for too long, whose command stays incomplete, or whose
     * client takes no replies while memory is short.
     */
    void sweep(long nowMs) {
        listening.sweep();
        if (listening.waits()) {
            lastReadMs = nowMs;
        }
        long idleMs = loop.config().idleTimeoutMs();
        if (!closed && intake.isHopeless(nowMs)) {
            giveUp(nowMs);
        } else if (halfSinceMs != 0 && nowMs - halfSinceMs > loop.config().halfRequestTimeoutMs()) {
            refuseAndEnd("ERR Protocol error: request is not complete after "
                    + loop.config().halfRequestTimeoutMs() + " ms");
        } else if (owed.isEmpty() && idleMs > 0 && nowMs - lastReadMs > idleMs) {
            endWhenAnswered();
        } else if (held && !closed) {
            // No event of this connection says that other clients have given memory back.
            onDrained();
        }
    }

    private void giveUp(long nowMs) {
        intake.warnOfClosing(nowMs, input.keptBytes());
        abort();
        input.release();
    }

    void flush() {
        output.flush();
        boolean isOver = ending || (leaving && !held && !events.hasUndelivered() && !hasInput());
        if (isOver && !closed && owed.isEmpty() && output.isFlushed() && !listening.holds()) {
            socket.close();
        }
    }

    private void onMessage(Object message) {
        ByteBuf received = (ByteBuf) message;
        events.onDelivered();
        pipeline.onBytesArrived(received.readableBytes(), intake.mayBeBehind());
        loop.commandMeter().received(received.readableBytes());
        try {
            if (!ending && !input.append(received)) {
                // Bytes of the client are lost, so nobody can tell where its next command begins.
                refuseAndEnd(NO_ROOM);
            }
            lastReadMs = loop.nowMs();
            if (held) {
                keepInput();
                intake.hold();
            } else {
                turn();
                endIfAllIsRead();
            }
        } catch (Throwable bug) {
            fail(bug);
        } finally {
            received.release();
        }
    }

    /** Carries out the commands that have arrived, as far as the limits allow. */
    private void turn() {
        turnNs = System.nanoTime();
        progress = false;
        boolean more;
        do {
            inTurn = true;
            more = work();
            inTurn = false;
            // An immediate answer must count as one after the turn, or a command that waits for it would never run.
            pipeline.heldRequest.end();
            flush();
        } while (more && !mustHold());
        keepInput();
        // Another loop may just have freed memory. Commands that are left must still be resumed.
        held = !closed && (more || mustHold());
        noteHalf();
        // A connection that only waits for its turn is paused when more bytes come, which saves two system calls.
        if (held && !turnWait.isOn()) {
            intake.hold();
        } else if (!held) {
            intake.flow();
        }
    }

    private void keepInput() {
        if (!ending && !input.keepRest()) {
            refuseAndEnd(NO_ROOM);
        } else if (!ending && !admission.mayKeep(input.keptBytes())) {
            endWhenAnswered();
        }
        if (ending) {
            input.release();
            parser.forget();
        }
    }

    /** Whether the present command was received together with later ones. */
    boolean readsOn() {
        return inTurn && !input.isEmpty();
    }

    boolean hasInput() {
        return !input.isEmpty() || parser.isInCommand();
    }

    /** Carries out commands one after the other. Returns true if some may be left because a limit was reached. */
    private boolean work() {
        try {
            while (!ending && !input.isEmpty()) {
                // Before it is admitted, a connection that waited with its pipeline would be closed for keeping it.
                if (mustHold() || !admission.mayParse() || (admission.isAdmitted() && turnWait.begins(held))) {
                    return true;
                }
                if (step()) {
                    progress = true;
                } else if (!input.showMore()) {
                    return false;
                }
            }
            return false;
        } catch (Throwable bug) {
            fail(bug);
            return false;
        }
    }

    /** Carries out the next command. Returns false if it has not arrived completely. */
    private boolean step() {
        parser.limitTo(admission.isAdmitted() ? RespParser.Stage.ADMITTED : RespParser.Stage.BEFORE_LOGIN);
        RespParser.Step step = parser.next(input.bytes(), input.from(), input.to());
        input.consume(parser.consumed());
        pipeline.onBytesParsed(parser.consumed());
        switch (step) {
            case NEED_MORE -> {
                return false;
            }
            case COMMAND -> command();
            case REFUSED -> admission.refuseTooLarge(parser);
            case SKIPPED -> {}
            case NO_ROOM -> admission.refuseSkipped(parser, NO_ROOM);
            case NEEDS_LOGIN -> refuseAndEnd(admission.refusal("large command") + "; " + parser.problem());
            case MALFORMED -> refuseAndEnd("ERR " + parser.problem());
        }
        admission.afterCommand();
        parser.forget();
        return true;
    }

    private void command() {
        if (arguments.count() == 0) {
            return;
        }
        loop.meter().command();
        listening.onCommand();
        files.beforeCommand();
        try {
            loop.commands().run(this, arguments);
        } catch (Refusal refusal) {
            refuse(refusal.line());
        }
        session.timer().afterCommand();
        files.afterCommand(session);
    }

    /** Replies to the present command with an error, and counts it as refused. */
    public void refuse(String line) {
        loop.meter().refused(line);
        session.onRefusal(line);
        files.releasePresent();
        reply(Reply.error(line));
    }

    public void refuseAndEnd(String line) {
        refuse(line);
        halfSinceMs = 0;
        endWhenAnswered();
    }

    private void noteHalf() {
        if (!hasInput() || ending || held) {
            halfSinceMs = 0;
        } else if (progress || halfSinceMs == 0 || files.arguments.hasProgressed()) {
            halfSinceMs = loop.nowMs();
        }
    }

    /** Writes the replies that are complete, in the order of their commands, as far as the output limit allows. */
    void advance() {
        try {
            writeComplete();
        } catch (Throwable bug) {
            fail(bug);
        }
    }

    private void writeComplete() {
        boolean wrote = false;
        for (PendingReply first = owed.first(); first != null && first.isDone(); first = owed.first()) {
            if (!closed && !brokenOff) {
                if (output.isFull()) {
                    break;
                }
                first.writeTo(output.writer());
                wrote = true;
                if (!first.isWritten()) {
                    break;
                }
            }
            owed.removeFirst();
        }
        output.afterWriting();
        if (!inTurn && !flushDue && (wrote || held)) {
            flushDue = true;
            loop.flushLater(this);
        }
    }

    /**
     * Flushes the replies that were written during this iteration of the event loop, and resumes reading if the
     * connection was paused and has room again.
     */
    void afterReplies() {
        flushDue = false;
        try {
            flush();
            resume();
        } catch (Throwable bug) {
            fail(bug);
        }
    }

    private void onDrained() {
        try {
            pipeline.beginUnfinished();
            writeComplete();
            flush();
            resume();
        } catch (Throwable bug) {
            fail(bug);
        }
    }

    private void onHalfClosed() {
        halfClosed = true;
        // A client that has gone looks the same, and its further pops would lose their elements.
        ending |= listening.isBlocked();
        listening.stopWaiting();
        endIfAllIsRead();
    }

    /**
     * If the client has shut down its sending side, closes the connection after the last reply. Does nothing while
     * commands are held, because they and those in the socket must still be carried out.
     */
    private void endIfAllIsRead() {
        if (halfClosed && !held && !events.hasUndelivered() && !ending) {
            endWhenAnswered();
        }
    }

    private void resume() {
        listening.runNext();
        if (!held || closed) {
            return;
        }
        if (mustHold()) {
            intake.hold();
        } else {
            turn();
            endIfAllIsRead();
        }
    }

    private void lookAgain() {

        if (!closed && intake.isHopeless(loop.nowMs())) {
            giveUp(loop.nowMs());
        }
        onDrained();
    }

    private boolean mustHold() {
        // Pausing a socket costs two system calls, so under load pause only a client that has more input waiting.
        boolean heldBack = admission.isWaiting() || (!input.isEmpty() && (listening.holds() || pipeline.isHeldBack()));
        return heldBack
                || turnWait.isOn()
                || files.isBehind()
                || pipeline.isFull()
                || owed.size() >= loop.config().respPipelineDepth()
                || !output.hasRoom();
    }

    private void onClosed() {
        closed = true;
        ending = true;
        input.release();
        parser.forget();
        output.close();
        pipeline.close();
        session.discard();
        listening.leave();
        files.onClosed();
        loop.forget(this);
    }
}
