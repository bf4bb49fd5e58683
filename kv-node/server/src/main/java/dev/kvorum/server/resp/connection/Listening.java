package dev.kvorum.server.resp.connection;

import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a connection depart from one reply for each command: it can wait in a command while the later ones are held, get
 * messages that it has not asked for, and go without replies.
 */
public final class Listening {
    /** What a subscriber may leave unread. While the node's budget is tight, {@code outputBufferBytes} applies. */
    private static final int MAX_UNREAD_BYTES = 8 << 20;

    /** The subscriptions and the blocking command of a connection. */
    public interface Party {
        int subscriptions(Topic.Kind kind);

        boolean isBlocked();

        void stopWaiting();

        /** Called about once a second. */
        void checkRights();

        /** The connection was closed or reset. */
        void leave();
    }

    private final RespConnection connection;
    private @Nullable Party party;
    private @Nullable Runnable next;
    private @Nullable Runnable stopsMonitor;
    private boolean holds;
    private boolean mayWait = true;
    private boolean repliesOff;
    private int commandsUntilReplies;

    Listening(RespConnection connection) {
        this.connection = connection;
    }

    public Party party(Supplier<Party> first) {
        if (party == null) {
            party = first.get();
        }
        return party;
    }

    public boolean isSubscribed() {
        return party != null
                && count(Topic.Kind.CHANNEL) + count(Topic.Kind.PATTERN) + count(Topic.Kind.SHARD_CHANNEL) > 0;
    }

    public boolean isMonitor() {
        return stopsMonitor != null;
    }

    /** The task runs when the connection closes, is reset, or {@link #stopMonitor} is called. */
    public void becomeMonitor(Runnable stop) {
        stopsMonitor = stop;
    }

    public void stopMonitor() {
        if (stopsMonitor != null) {
            stopsMonitor.run();
            stopsMonitor = null;
        }
    }

    /** Whether a client that sends nothing is waiting for the node, and so is not idle. */
    boolean waits() {
        return holds || isSubscribed() || isMonitor();
    }

    /** Whether the client could not tell a reply from a message, and so may send only a few commands. */
    public boolean isConfined() {
        return isSubscribed() && connection.client().askedVersion() == 2;
    }

    /** False once the client has stopped sending, or the node stops. */
    public boolean mayWait() {
        return mayWait;
    }

    /** Runs the present command when all earlier ones are answered. Later ones wait for {@link #end}. */
    public void runAlone(Runnable command) {
        holds = true;
        next = command;
        runNext();
    }

    public void end(Reply reply) {
        end(connection.replyLater(), reply);
    }

    public void end(PendingReply.Later place, Reply reply) {
        holds = false;
        connection.answered(place, reply);
    }

    /**
     * Sends a message behind the replies that are due. Returns false if the client has left too much unread, or memory
     * is short.
     */
    public boolean push(Reply message) {
        boolean hasRoom = connection.output().keptBytes() <= mostUnreadBytes()
                && (message.sizeBytes() <= PendingReply.Later.MAX_UNASKED_BYTES
                        || connection.output().mayKeepInReserve(message.sizeBytes()));
        if (hasRoom) {
            connection.answered(connection.replyLater(), audible(message));
        }
        return hasRoom;
    }

    /** Whether the client has left an eighth as much unread as it may. */
    public boolean isBehind() {
        return connection.output().keptBytes() > mostUnreadBytes() / 8;
    }

    private int mostUnreadBytes() {
        RespLoop loop = connection.loop();
        return loop.budget().isTight() ? loop.config().outputBufferBytes() : MAX_UNREAD_BYTES;
    }

    /** This reply, but written even after {@code CLIENT REPLY OFF}. */
    public Reply audible(Reply reply) {
        return new Reply.Sized(
                reply.sizeBytes(), _ -> reply.writeTo(connection.output().audibleWriter()));
    }

    /** Carries out {@code CLIENT REPLY}. */
    public void chooseReplies(String mode) {
        if (!List.of("on", "off", "skip").contains(mode)) {
            throw new Refusal("ERR syntax error");
        }
        repliesOff = mode.equals("off") || (repliesOff && mode.equals("skip"));
        commandsUntilReplies = mode.equals("skip") && !repliesOff ? 2 : 0;
        mute(!mode.equals("on"));
        connection.reply(Reply.OK);
    }

    public void reset() {
        leave();
        repliesOff = false;
        mute(false);
    }

    void onCommand() {
        if (commandsUntilReplies > 0 && --commandsUntilReplies == 0) {
            mute(false);
        }
    }

    boolean holds() {
        return holds;
    }

    boolean isBlocked() {
        return party != null && party.isBlocked();
    }

    void runNext() {
        Runnable command = next;
        if (command != null
                && connection.owed.isEmpty()
                && !connection.pipeline().isStopped()) {
            next = null;
            command.run();
        }
    }

    void stopWaiting() {
        mayWait = false;
        if (party != null) {
            party.stopWaiting();
        }
    }

    void sweep() {
        if (party != null) {
            party.checkRights();
        }
    }

    void leave() {
        next = null;
        stopMonitor();
        if (party != null) {
            party.leave();
            party = null;
        }
    }

    String describe() {
        return " sub=" + count(Topic.Kind.CHANNEL) + " psub=" + count(Topic.Kind.PATTERN) + " ssub="
                + count(Topic.Kind.SHARD_CHANNEL);
    }

    private int count(Topic.Kind kind) {
        return party == null ? 0 : party.subscriptions(kind);
    }

    /** Takes effect in the order of replies, because those to earlier commands may still be due. */
    private void mute(boolean muted) {
        connection.reply(_ -> connection.output().mute(muted));
    }
}
