package dev.kvorum.cli.destination;

import dev.kvorum.cli.resp.Words;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One change of a value. Consecutive edits with a tail and the same head make one command. */
record Edit(List<Object> head, List<byte[]> tail) {

    static Edit alone(Object... words) {
        return new Edit(List.of(words), List.of());
    }

    long bytes() {
        long bytes = 0;
        for (Object word : tail.isEmpty() ? head : tail) {
            bytes += word instanceof byte[] array ? array.length : Long.BYTES;
        }
        return bytes;
    }

    static List<Words> commands(List<Edit> edits) {
        List<Words> commands = new ArrayList<>();
        @Nullable List<Object> open = null;
        for (Edit edit : edits) {
            if (!edit.head.equals(open)) {
                commands.add(new Words().and(edit.head));
            }
            commands.getLast().and(edit.tail);
            open = edit.tail.isEmpty() ? null : edit.head;
        }
        return commands;
    }
}
