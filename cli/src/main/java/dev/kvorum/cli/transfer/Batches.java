package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.cli.format.Kind;
import dev.kvorum.cli.format.Pair;
import dev.kvorum.cli.format.PairSink;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores pairs in a bucket. A batch holds a key once and ends before the next begins, so a key's last pair wins. */
final class Batches implements PairSink {

    private static final int MAX_PAIRS = 1_000;
    private static final int MAX_BYTES = 2 << 20;

    private final Session session;
    private final Tally tally;
    private final Map<String, Session.Call> batch = new LinkedHashMap<>();
    private final List<Runnable> laterSteps = new ArrayList<>();
    private long sizeBytes;
    private long nowMs;

    Batches(Session session, Tally tally) {
        this.session = session;
        this.tally = tally;
    }

    @Override
    public void pair(long line, Pair pair) {
        if (pair.kind() == Kind.STRING && pair.parts().getFirst().length > Pair.MAX_STRING_BYTES) {
            problem(Tally.about(line, pair.key(), Walk.tooLong(pair.parts().getFirst().length)));
            return;
        }
        StagedCollection staged = Writes.isLarge(pair) ? new StagedCollection(session, pair) : null;
        if (staged != null && staged.isPossible()) {
            flush();
            Optional<String> error = staged.store();
            nowMs = session.ask("TIME").timeMs();
            count(line, pair, error);
        } else {
            add(line, pair);
        }
    }

    private void add(long line, Pair pair) {
        List<List<Words>> steps = Writes.steps(pair);
        Session.Call call = new Session.Call(steps.getFirst(), reply -> {
            if (steps.size() > 1 && reply.error().isEmpty()) {
                laterSteps.add(() -> count(line, pair, complete(pair, steps)));
            } else {
                count(line, pair, reply.error());
            }
        });
        if (batch.put(new String(pair.key(), ISO_8859_1), call) != null) {
            tally.add(1, 0, 0);
        }
        sizeBytes += pair.sizeBytes();
        if (batch.size() >= MAX_PAIRS || sizeBytes >= MAX_BYTES) {
            flush();
        }
    }

    boolean isFlushed() {
        return batch.isEmpty();
    }

    void flush() {
        if (!isFlushed()) {
            nowMs = session.ask("TIME").timeMs();
            session.run(List.copyOf(batch.values()));
            laterSteps.forEach(Runnable::run);
            laterSteps.clear();
            batch.clear();
            sizeBytes = 0;
        }
    }

    /** Adds the rest of an unstaged collection. If refused, deletes the part, which would pass for the whole. */
    private Optional<String> complete(Pair pair, List<List<Words>> steps) {
        for (List<Words> step : steps.subList(1, steps.size())) {
            Optional<String> error = session.attempt(step).error();
            if (error.isPresent()) {
                session.ask("DEL", pair.key());
                return error;
            }
        }
        return Optional.empty();
    }

    private void count(long line, Pair pair, Optional<String> error) {
        if (error.isPresent()) {
            problem(Tally.about(line, pair.key(), error.get()));
        } else if (pair.expiresAtMs() != Pair.NEVER && pair.expiresAtMs() <= nowMs) {
            tally.add(0, 1, 0);
        } else {
            tally.add(1, 0, 0);
        }
    }

    @Override
    public void problem(String message) {
        tally.problem(message);
    }

    @Override
    public void note(String message) {
        tally.note(message);
    }
}
