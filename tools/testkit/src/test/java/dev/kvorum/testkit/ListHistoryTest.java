package dev.kvorum.testkit;

import static dev.kvorum.testkit.ListHistory.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.ListHistory.Append;
import dev.kvorum.testkit.ListHistory.Read;
import dev.kvorum.testkit.ListHistory.Step;
import dev.kvorum.testkit.ListHistory.Transaction;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ListHistoryTest {

    private static final Step X1 = new Append("x", 1);
    private static final Step X2 = new Append("x", 2);
    private static final Step Y1 = new Append("y", 1);
    private static final Step Y2 = new Append("y", 2);

    @Test
    void aReadMissesOnlyWritesThatOverlapIt() {
        accepts(during(0, 2, X1), during(1, 3, read("x")), during(4, 5, read("x", 1)));
        rejects(during(0, 1, X1), during(2, 3, read("x")), during(4, 5, read("x", 1)));
    }

    @Test
    void anAcknowledgedWriteIsNotLost() {
        rejects(during(0, 1, X1), during(0, 2, X2), during(3, 4, read("x", 2)));
    }

    @Test
    void realTimeOrdersWritesToDifferentKeys() {
        accepts(during(1, 2, X1), during(3, 4, Y1), during(0, 5, read("x", 1), read("y")));
        rejects(during(1, 2, X1), during(3, 4, Y1), during(0, 5, read("x"), read("y", 1)));
    }

    @Test
    void nobodySeesHalfATransaction() {
        rejects(atOnce(X1, Y1), atOnce(read("x", 1), read("y")));
        rejects(atOnce(X1, X2), atOnce(read("x", 1)));
    }

    @Test
    void twoTransactionsDoNotOverlookEachOther() {
        accepts(atOnce(read("x"), Y1), atOnce(read("y", 1), X1));
        rejects(atOnce(read("x"), Y1), atOnce(read("y"), X1));
    }

    @Test
    void allListsAndReadersAgreeOnOneOrder() {
        accepts(atOnce(X1, Y1), atOnce(X2, Y2), atOnce(read("x", 2, 1), read("y", 2, 1)));
        rejects(atOnce(X1, Y1), atOnce(X2, Y2), atOnce(read("x", 1, 2), read("y", 2, 1)));
        rejects(atOnce(X1), atOnce(X2), atOnce(read("x", 1, 2)), atOnce(read("x", 2)));
        rejects(atOnce(X1), atOnce(Y1), atOnce(read("x", 1), read("y")), atOnce(read("x"), read("y", 1)));
    }

    @Test
    void aTransactionSeesExactlyItsOwnEarlierWrites() {
        accepts(atOnce(read("x"), X1, read("x", 1), X2));
        rejects(atOnce(X1, read("x")));
        rejects(atOnce(read("x", 1), X1));
    }

    @Test
    void noElementIsDoubledOrComesFromNowhere() {
        rejects(atOnce(X1), atOnce(read("x", 1, 1)));
        rejects(atOnce(read("x", 1)));
        rejects(during(0, 1, read("x", 1)), during(2, 3, X1));
    }

    @Test
    void anUnansweredTransactionHappensWholeOrNever() {
        Transaction unanswered = during(0, NEVER, X1, Y1);
        accepts(unanswered, during(1, 2, read("x"), read("y")));
        accepts(unanswered, during(1, 2, read("x")), during(3, 4, read("y", 1)));
        rejects(unanswered, during(1, 2, read("x", 1)), during(3, 4, read("y")));
    }

    private static void accepts(Transaction... history) {
        assertThat(ListHistory.violation(List.of(history))).isEmpty();
    }

    private static void rejects(Transaction... history) {
        assertThat(ListHistory.violation(List.of(history))).isPresent();
    }

    private static Transaction atOnce(Step... steps) {
        return during(0, 1, steps);
    }

    private static Transaction during(long begun, long ended, Step... steps) {
        return new Transaction(begun, ended, List.of(steps));
    }

    private static Step read(String key, long... elements) {
        return new Read(key, LongStream.of(elements).boxed().toList());
    }
}
