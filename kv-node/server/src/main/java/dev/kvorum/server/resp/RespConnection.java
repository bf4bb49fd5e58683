package dev.kvorum.server.resp;

import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.DoorBugs;
import dev.kvorum.server.door.Founded;
import io.netty.buffer.ByteBuf;
import io.vertx.core.internal.net.NetSocketInternal;

/**
 * The RESP connection of one client. Commands on the same key take effect in the order in which they were sent, and
 * replies leave in the order of all commands. The connection stops reading while too many replies are pending or the
 * client does not read them.
 *
 * <p>It uses Vert.x's internal socket API, which hands over the read buffer without copying and flushes once per read.
 * With pipelines of 16 commands, that gives 19 % more SETs per second than the public API.
 */
final class RespConnection {

    private final RespDoor door;
    private final NetSocketInternal socket;
    private final RespClient client;
    private final RespParser parser;
    private final Arguments arguments;
    private final InputBuffer input;
    private final RespOutput output;
    private final ReplyQueue owed = new ReplyQueue();
    private final Pipeline pipeline;

    private long lastReadMs;
    private long halfSinceMs;
    private long turnNs;
    private boolean progress;
    private boolean inTurn;
    private boolean flushDue;
    private boolean held;
    private boolean halfClosed;
    private boolean leaving;
    private boolean ending;
    private boolean closed;

    RespConnection(RespDoor door, NetSocketInternal socket) {
        this.door = door;
        this.socket = socket;
        this.lastReadMs = door.nowMs();
        this.client = new RespClient(
                String.valueOf(socket.remoteAddress()), String.valueOf(socket.localAddress()), lastReadMs);
        this.parser = new RespParser(door.config().respArrayElements());
        this.arguments = new Arguments(parser);
        this.input = new InputBuffer(door.shared());
        this.output = new RespOutput(socket, client, door.config().outputBufferBytes());
        this.pipeline = new Pipeline(door, this);
        socket.messageHandler(this::onMessage);
        socket.closeHandler(gone -> onClosed());
        socket.exceptionHandler(broken -> socket.close());
        socket.shutdownHandler(stopping -> leave());
        SocketEvents.watch(
                socket.channelHandlerContext(), door.onLoop(this::onHalfClosed), door.onLoop(this::onDrained));
    }

    RespDoor door() {
        return door;
    }

    RespClient client() {
        return client;
    }

    Pipeline pipeline() {
        return pipeline;
    }

    RespOutput output() {
        return output;
    }

    /** When the commands that are being carried out were received, on the clock of {@link System#nanoTime}. */
    long turnNs() {
        return turnNs;
    }

    String clientLine() {
        long nowMs = door.nowMs();
        return client.line(nowMs, nowMs - lastReadMs);
    }

    /** Replies to the command that is being carried out. */
    void reply(Reply reply) {
        if (owed.isEmpty()) {
            reply.writeTo(output.writer());
        } else {
            owed.add(new PendingReply.Ready(reply));
        }
    }

    /**
     * Reserves the present command's place in the order of replies. The caller supplies the reply later, through {@link
     * #answered(PendingReply.Later, Reply)}.
     */
    PendingReply.Later replyLater() {
        PendingReply.Later pending = new PendingReply.Later();
        owed.add(pending);
        return pending;
    }

    void answered(PendingReply.Later pending, Reply reply) {
        pending.set(reply);
        advance();
    }

    /**
     * Submits an operation on one key, unless the event loop is overloaded. {@code shape} turns the result into the
     * RESP reply.
     */
    void submit(Founded.Bucket bucket, byte[] key, Operation operation, KeyShape shape) {
        if (!pipeline.admit(operation)) {
            return;
        }
        Key named = new Key(bucket.number(), key);
        KeyReply pending = new KeyReply(this, named, operation, shape, turnNs);
        owed.add(pending);
        pipeline.submit(bucket, named, operation, pending);
    }

    /**
     * Submits a multi-key command that has already passed admission control. The client gets one reply for all keys.
     */
    void submitAll(ManyKeysReply pending) {
        owed.add(pending);
        pipeline.submitAll(pending);
        advance();
    }

    /** Accepts no more commands, and closes the connection when all pending replies have been written. */
    void endWhenAnswered() {
        ending = true;
        if (!inTurn) {
            flush();
        }
    }

    /** The node is stopping: closes the connection when everything that the client has sent is answered. */
    private void leave() {
        leaving = true;
        flush();
    }

    /** Closes the connection in the middle of a reply that cannot be completed. */
    void breakOff() {
        ending = true;
        output.flush();
        socket.close();
    }

    /** Closes the connection after an exception in the door. Pending replies are dropped when they are complete. */
    void fail(Throwable bug) {
        if (!closed) {
            DoorBugs.log("the RESP client " + socket.remoteAddress(), bug);
        }
        closed = true;
        ending = true;
        socket.close();
    }

    /** Called about once a second: ends a connection that is idle for too long, or whose command stays incomplete. */
    void sweep(long nowMs) {
        long idleMs = door.config().idleTimeoutMs();
        if (halfSinceMs != 0 && nowMs - halfSinceMs > door.config().halfRequestTimeoutMs()) {
            refuseAndEnd("ERR Protocol error: request is not complete after "
                    + door.config().halfRequestTimeoutMs() + " ms");
        } else if (owed.isEmpty() && idleMs > 0 && nowMs - lastReadMs > idleMs) {
            endWhenAnswered();
        }
    }

    void flush() {
        output.flush();
        boolean isOver = ending || (leaving && !held && input.isEmpty());
        if (isOver && !closed && owed.isEmpty() && output.isFlushed()) {
            socket.close();
        }
    }

    private void onMessage(Object message) {
        ByteBuf received = (ByteBuf) message;
        try {
            if (!ending && !closed) {
                input.append(received);
            }
        } finally {
            received.release();
        }
        lastReadMs = door.nowMs();
        turn();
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
            flush();
        } while (more && !mustHold());
        if (ending) {
            input.release();
        } else {
            input.keepRest();
        }
        noteHalf();
        holdIfNeeded();
    }

    /** Carries out commands one after the other. Returns true if some may be left because a limit was reached. */
    private boolean work() {
        try {
            while (!ending && !input.isEmpty()) {
                if (mustHold()) {
                    return true;
                }
                if (!step()) {
                    return false;
                }
                progress = true;
            }
            return false;
        } catch (Throwable bug) {
            fail(bug);
            return false;
        }
    }

    /** Carries out the next command. Returns false if it has not arrived completely. */
    private boolean step() {
        RespParser.Step step = parser.next(input.bytes(), input.from(), input.to());
        input.consume(parser.consumed());
        switch (step) {
            case NEED_MORE -> {
                return false;
            }
            case COMMAND -> command();
            case REFUSED -> refuse(door.commands().skipped(parser.skippedName(), parser.problem()));
            case MALFORMED -> refuseAndEnd("ERR " + parser.problem());
        }
        return true;
    }

    private void command() {
        if (arguments.count() == 0) {
            return;
        }
        door.meter().command();
        try {
            door.commands().run(this, arguments);
        } catch (Refusal refusal) {
            refuse(refusal.line());
        }
    }

    /** Replies to the present command with an error, and counts it as refused. */
    void refuse(String line) {
        door.meter().refused();
        reply(Reply.error(line));
    }

    void refuseAndEnd(String line) {
        refuse(line);
        halfSinceMs = 0;
        endWhenAnswered();
    }

    private void noteHalf() {
        if (input.isEmpty() || ending || mustHold()) {
            halfSinceMs = 0;
            return;
        }
        halfSinceMs = progress || halfSinceMs == 0 ? door.nowMs() : halfSinceMs;
        if (door.shared().keptBytes() > door.config().halfRequestBytes()) {
            refuseAndEnd("BUSY overloaded too many half-sent requests on this node; try again");
            input.release();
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
            if (!closed) {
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
        if (!inTurn && !flushDue && (wrote || held)) {
            flushDue = true;
            door.flushLater(this);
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
        pipeline.beginUnfinished();
        advance();
        flush();
        resume();
    }

    private void onHalfClosed() {
        halfClosed = true;
        endIfAllIsRead();
    }

    /**
     * If the client has shut down its sending side, closes the connection after the last reply. Does nothing while
     * reading is paused, because the socket may still hold unread commands.
     */
    private void endIfAllIsRead() {
        if (halfClosed && !held && !ending) {
            endWhenAnswered();
        }
    }

    private void resume() {
        if (held && !mustHold() && !closed) {
            held = false;
            turn();
            if (!held) {
                output.resumeInput();
            }
            endIfAllIsRead();
        }
    }

    private void holdIfNeeded() {
        if (!held && !closed && mustHold()) {
            held = true;
            output.pauseInput();
        }
    }

    private boolean mustHold() {
        int most = door.config().respPipelineDepth();
        // Pausing a socket costs two system calls, so under load pause only a client that has more input waiting.
        boolean heldBack = !input.isEmpty() && pipeline.isHeldBack();
        return heldBack || pipeline.isFull() || owed.size() >= most || !output.hasRoom();
    }

    private void onClosed() {
        closed = true;
        ending = true;
        input.release();
        output.close();
        pipeline.close();
        door.forget(this);
    }
}
