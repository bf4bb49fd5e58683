package dev.kvorum.server.resp.connection;

import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.connection.Pipeline;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.resp.wire.InputBuffer;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespClient;
import dev.kvorum.server.resp.wire.RespParser;
import io.netty.channel.Channel;
import java.util.function.Consumer;

/** The RESP connection of one client, as commands see it. */
public final class RespConnection {
    private final LoopShell shell;
    private final Responder responder;
    private final InputBuffer input;
    private final Admission admission;
    private final Listening listening;
    private final Session session;

    RespConnection(Responder responder, InputBuffer input, RespParser parser) {
        this.shell = responder.shell;
        this.responder = responder;
        this.input = input;
        this.admission = new Admission(responder);
        this.listening = new Listening(responder);
        this.session = new Session(responder, listening, parser::forget);
    }

    public Connection machine() {
        return shell.machine;
    }

    public Pipeline pipeline() {
        return shell.machine.pipeline();
    }

    public Presence presence() {
        return shell.presence();
    }

    public RespLoop loop() {
        return shell.loop;
    }

    public RespClient client() {
        return shell.client;
    }

    public Channel channel() {
        return shell.output.channel();
    }

    public Choices choices() {
        return shell.choices;
    }

    public CommandTimer timer() {
        return responder.timer;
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
        return shell.output;
    }

    long inputBytes() {
        return input.keptBytes();
    }

    /** Replies to the command that is being carried out. */
    public void reply(Reply reply) {
        responder.reply(reply);
    }

    /** Reserves the present command's place in the order of replies, for {@link #answered}. */
    public LaterReply replyLater() {
        return responder.later();
    }

    public void answered(LaterReply pending, Reply reply) {
        responder.answered(pending, responder.orNoRoom(reply));
    }

    /** Stops the connection, and returns a reply that closes it instead of giving this error. */
    public Reply closingOr(Reply error) {
        machine().stop();
        return responder.closingOr(error);
    }

    /** Replies to the present command with an error, and counts it as refused. */
    public void refuse(String line) {
        session.refuse(line);
    }

    /** While a command runs alone, the error is left out, because the client would take it for that command's reply. */
    public void refuseAndEnd(String line) {
        if (!machine().runsAlone()) {
            refuse(line);
        }
        endWhenAnswered();
        machine().unblock(Answer.error(line));
    }

    /** Accepts no more commands, and closes the connection when all pending replies have been written. */
    public void endWhenAnswered() {
        machine().endWhenAnswered();
    }

    /** Whether the client has sent nothing since this time, and would lose nothing but the connection if it closed. */
    public boolean isIdleSince(long ms) {
        return machine().lastReadMs() <= ms && machine().isServed() && !session.hasTransaction() && !listening.waits();
    }

    /** The node is stopping: closes the connection when everything that the client has sent is answered. */
    public void leave() {
        tell(Connection::onNodeStopping);
    }

    /** Gives the machine an event. An exception closes the connection, and does not reach the caller. */
    public void tell(Consumer<Connection> event) {
        shell.guarded(event).run();
    }

    /** Closes the connection after an exception. */
    public void fail(Throwable bug) {
        shell.onBug(bug);
    }

    /** Closes the connection at once. Its commands that have not reached the store never run. */
    public void abort() {
        machine().abort();
    }
}
