package dev.kvorum.cli.source;

import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.resp.Words;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/** Asks for the pieces of one value, and fits their number of elements to the size of the replies. */
final class Pieces {

    /** Redis answers so many elements in a few milliseconds, during which its other clients wait. */
    private static final int MAX_ELEMENTS = 4_096;

    private static final int WANTED_BYTES = 1 << 20;

    private final Session session;
    private final BooleanSupplier isUnwanted;
    private int elements = 16;

    /** The value cannot be read. */
    static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unreadable(String cause) {
            super(cause);
        }
    }

    /** A reply, and how many elements were asked for. */
    record Piece(Reply reply, int asked) {}

    Pieces(Session session, BooleanSupplier isUnwanted) {
        this.session = session;
        this.isUnwanted = isUnwanted;
    }

    Reply ask(Words command) {
        return ask(List.of(command)).item(0);
    }

    Reply ask(List<Words> commands) {
        return checked(session.attempt(commands));
    }

    Piece next(IntFunction<Words> command) {
        while (true) {
            int asked = elements;
            Words words = command.apply(asked);
            Reply reply = session.attempt(List.of(asked > 1 ? words.within(8 * WANTED_BYTES) : words))
                    .item(0);
            if (!(reply.isTooLarge() || reply.failsWith("ERR value_too_large")) || asked == 1) {
                long fitting = (long) asked * WANTED_BYTES / bytes(checked(reply));
                elements = Math.clamp(fitting, 1, Math.min(MAX_ELEMENTS, 4 * asked));
                return new Piece(reply, asked);
            }
            elements = Math.max(1, asked / 16);
        }
    }

    private static long bytes(Reply reply) {
        long bytes = 16L + reply.bytes().length;
        for (Reply item : reply.items()) {
            bytes += bytes(item);
        }
        return bytes;
    }

    private Reply checked(Reply reply) {
        reply.error().ifPresent(error -> {
            throw new Unreadable(error);
        });
        if (isUnwanted.getAsBoolean()) {
            throw new Unreadable("it has changed while it was read");
        }
        return reply;
    }
}
