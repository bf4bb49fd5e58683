package dev.kvorum.sim.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import java.util.BitSet;
import java.util.List;

/** The account of all jobs. Each has a field in a hash, and then its id is pushed to one list. */
final class Jobs {
    static final String QUEUE = "queue";
    static final List<String> HASHES = List.of("jobs-0", "jobs-1", "jobs-2");

    private final BitSet acknowledged = new BitSet();
    private final BitSet received = new BitSet();
    private final BitSet abandoned = new BitSet();
    private int count;
    private int twice = -1;
    private long maxTakenUnseen;

    /** The ids in an answer. */
    static BitSet in(Answer answer) {
        BitSet ids = new BitSet();
        if (answer instanceof Answer.Array(List<Answer> elements)) {
            elements.forEach(element -> ids.or(in(element)));
        } else if (answer instanceof Answer.Bulk(byte[] bytes) && Character.isDigit(bytes[0])) {
            ids.set(Integer.parseInt(new String(bytes, 0, Math.min(8, bytes.length), UTF_8).strip()));
        }
        return ids;
    }

    /** Each such command takes at most one job. */
    static boolean isPop(Words words) {
        return words.name().endsWith("POP");
    }

    /** The ids that these commands have taken from the list. */
    static BitSet takenBy(List<Words> commands, ClientReply reply) {
        BitSet ids = new BitSet();
        List<Answer> answers = reply.failure() == null ? LeaderRequests.answers(reply) : List.of();
        for (int at = 0; at < answers.size(); at++) {
            if (isPop(commands.get(at))) {
                ids.or(in(answers.get(at)));
            }
        }
        return ids;
    }

    int next() {
        return count++;
    }

    void onAcknowledged(Words push) {
        acknowledged.or(in(Answer.bulk(push.get(2))));
    }

    void onReceived(BitSet ids) {
        twice = ids.stream().filter(received::get).findFirst().orElse(twice);
        received.or(ids);
    }

    /** These were taken for a client that has gone, or whose node has crashed. */
    void onAbandoned(BitSet ids) {
        abandoned.or(ids);
    }

    /** Counts pops of which the store has not told the outcome. */
    void addUnknownPops(long pops) {
        maxTakenUnseen += pops;
    }

    /** Called when the jobs that are left in the list count as received. */
    void check(BitSet stored) {
        Violation.unless(twice < 0, "C1: job %d is received twice", twice);
        BitSet lost = (BitSet) acknowledged.clone();
        lost.andNot(received);
        lost.andNot(abandoned);
        Violation.unless(lost.cardinality() <= maxTakenUnseen, "C1: the jobs %s are lost", lost);
        BitSet bare = (BitSet) received.clone();
        bare.andNot(stored);
        Violation.unless(bare.isEmpty(), "C2: the ids %s were queued without their jobs", bare);
    }
}
