package dev.kvorum.server.resp.wire;

import dev.kvorum.server.memory.Budget;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Feeds a parser through an input buffer, as a connection does, and describes what it finds. */
public final class ParserFeed {

    /** A budget that no command within the other limits exceeds. */
    public static final long ROOMY_BYTES = 1 << 30;

    public final Budget budget;
    private final InputBuffer input;
    private final RespParser parser;
    private boolean ended;

    public ParserFeed(long budgetBytes) {
        this(budgetBytes, RespParser.MAX_ARGUMENT_BYTES);
    }

    ParserFeed(long budgetBytes, int maxArgumentBytes) {
        InputBuffer.Shared shared = new InputBuffer.Shared();
        budget = Budget.of(budgetBytes, budgetBytes);
        input = new InputBuffer(shared, budget.clients());
        parser = new RespParser(
                1_024,
                new EarlyArguments(budget, shared, Long.MAX_VALUE),
                new LargeArguments(() -> null, () -> 0),
                () -> maxArgumentBytes);
    }

    /** Parses the bytes in reads of this size, each as it arrives. Returns a line for each command or error. */
    public List<String> add(byte[] bytes, int portion) {
        List<String> seen = new ArrayList<>();
        for (int at = 0; at < bytes.length && !ended; at += Math.min(portion, bytes.length - at)) {
            receive(bytes, at, portion);
            parse(seen);
        }
        return seen;
    }

    /** Like {@link #add}, but parses only when all reads have arrived, as when a connection's commands are held. */
    public List<String> addHeld(byte[] bytes, int portion) {
        List<String> seen = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += Math.min(portion, bytes.length - at)) {
            receive(bytes, at, portion);
            keepRest();
        }
        parse(seen);
        return seen;
    }

    /** Ends the connection, as after malformed bytes or when the node has no memory for a read. */
    public void end() {
        ended = true;
        input.release();
        parser.forget();
    }

    private void receive(byte[] bytes, int at, int portion) {
        if (!input.append(Unpooled.wrappedBuffer(bytes, at, Math.min(portion, bytes.length - at)))) {
            end();
        }
    }

    private void parse(List<String> seen) {
        boolean more = true;
        while (more && !ended && !input.isEmpty()) {
            more = step(seen) || input.showMore();
        }
        if (ended) {
            end();
        }
        keepRest();
    }

    private void keepRest() {
        if (!input.keepRest()) {
            end();
        }
    }

    private boolean step(List<String> seen) {
        RespParser.Step step = parser.next(input.bytes(), input.from(), input.to());
        input.consume(parser.consumed());
        switch (step) {
            case NEED_MORE -> {
                return false;
            }
            case SKIPPED -> {}
            case COMMAND -> seen.add(words());
            case REFUSED -> seen.add("? " + parser.problem());
            case NO_ROOM -> seen.add("no room");
            case MALFORMED, NEEDS_LOGIN -> seen.add("! " + parser.problem());
        }
        ended = step == RespParser.Step.MALFORMED;
        parser.forget();
        return true;
    }

    private String words() {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < parser.count(); i++) {
            words.add(new String(parser.owned(i), StandardCharsets.ISO_8859_1));
        }
        return words.toString();
    }
}
