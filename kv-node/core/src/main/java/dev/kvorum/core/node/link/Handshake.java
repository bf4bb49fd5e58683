package dev.kvorum.core.node.link;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.node.lane.Lanes;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The first message that each side of a replication connection between two nodes sends. It begins with the newest and
 * the oldest protocol version that its sender speaks; both sides then use the newest version that they have in common.
 * A later version may append fields, so bytes after the known ones are ignored.
 *
 * @param greeting identifies the sender, its volume and its ring
 * @param lanes how many lanes the sender has; both sides must use the same number. 0 opens a connection for one
 *     stream instead, which a build without streams thus refuses
 */
public record Handshake(Greeting greeting, int lanes) {

    /** The newest version of the protocol between nodes that this build speaks. */
    public static final int PROTOCOL = 3;

    /** The oldest version of the protocol between nodes that this build still speaks. */
    private static final int OLDEST = 3;

    private static final int MAGIC = 0x4B564F52;

    /** More lanes than there are slots. */
    private static final int SUCCESSOR = 1 << 15;

    /** The handshake of a connection that carries one stream, and no messages of lanes. */
    public static Handshake ofStream(Greeting greeting) {
        return new Handshake(greeting, 0);
    }

    /** The handshake of a connection on which an open link is to go on. A build without TLS refuses it. */
    public static Handshake ofSuccessor(Greeting greeting) {
        return new Handshake(greeting, SUCCESSOR);
    }

    public boolean isOfSuccessor() {
        return lanes == SUCCESSOR;
    }

    public boolean isOfStream() {
        return lanes == 0;
    }

    public void write(WireWriter out) {
        out.putInt(MAGIC).putVar(PROTOCOL).putVar(OLDEST);
        greeting.write(out);
        out.putVar(lanes);
    }

    /**
     * Reads a handshake that {@link #write} wrote.
     *
     * @throws MalformedException if the bytes are no handshake, or the two sides have no version in common
     */
    public static Handshake read(WireReader in) {
        if (in.getInt() != MAGIC) {
            throw new MalformedException("not a Kvorum node: it did not begin with a handshake");
        }
        long newest = in.getVar();
        long oldest = newest < OLDEST ? newest : in.getVar();
        if (newest < OLDEST || oldest > PROTOCOL) {
            throw new MalformedException("protocols " + oldest + " to " + newest + " are spoken there, " + OLDEST
                    + " to " + PROTOCOL + " here: update the older node");
        }
        return new Handshake(Greeting.read(in), (int) in.getVar());
    }

    /**
     * Checks that both nodes have the same number of lanes, which replication between them requires. Returns the reason
     * for refusing the connection, or null if the numbers match.
     */
    public @Nullable String mismatch(Lanes here) {
        return here.count() == lanes ? null : "it divides the shards into " + lanes + " lanes, not " + here.count();
    }
}
