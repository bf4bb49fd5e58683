package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import java.util.Arrays;
import java.util.List;

/**
 * The only client of a large string, which it writes, renews and reads in turn (L17). A string that was renewed must
 * keep its value and have the new expiry, even if the former one was about to pass.
 */
final class RenewalClient {

    /** No clock of a run gets there. */
    private static final long FAR_MS = 1L << 44;

    private final Exchanges exchanges;
    private final Dice dice;
    private final String name;
    private int values;
    private int renewals;

    /** 0 while the string is absent, or may expire at any moment. */
    private long expiresAtMs;

    RenewalClient(Exchanges exchanges, String name, Dice dice) {
        this.exchanges = exchanges;
        this.name = name;
        this.dice = dice;
    }

    void begin() {
        exchanges.later(dice.between(0L, dice.of(1_000, 200_000)), () -> {
            switch (dice.below(8)) {
                case 0 -> set();
                case 1, 2, 3 -> read();
                default -> renew();
            }
        });
    }

    private String value() {
        return values + " ".repeat(Renewal.MIN_BYTES);
    }

    private void set() {
        values += dice.chance(700) ? 1 : 0;
        expiresAtMs = dice.chance(500) ? 0 : FAR_MS + ++renewals;
        Words set = expiresAtMs == 0
                ? Words.of("SET", name, value(), "PX", Integer.toString(dice.between(1, dice.of(50, 1_000))))
                : Words.of("SET", name, value(), "PXAT", Long.toString(expiresAtMs));
        exchanges.send(List.of(set), _ -> begin());
    }

    private void renew() {
        long nextMs = FAR_MS + ++renewals;
        if (dice.chance(500)) {
            var expire = new Operation.Expire(new Expiry.At(nextMs), new Condition.Present());
            exchanges.write(exchanges.key().beside(name.getBytes(UTF_8)), expire, met -> onRenewed(met ? nextMs : 0));
        } else {
            exchanges.send(
                    List.of(Words.of("PEXPIREAT", name, Long.toString(nextMs))),
                    answers -> onRenewed(answers.getFirst().equals(Answer.ONE) ? nextMs : 0));
        }
    }

    private void onRenewed(long nextMs) {
        Violation.unless(nextMs != 0 || expiresAtMs == 0 || exchanges.isExcused(), "L17: %s is gone", name);
        expiresAtMs = nextMs;
        if (nextMs == 0) {
            set();
        } else {
            begin();
        }
    }

    private void read() {
        exchanges.send(List.of(Words.of("GET", name), Words.of("PEXPIRETIME", name)), answers -> {
            boolean isRight = answers.getFirst() instanceof Answer.Bulk(byte[] bytes)
                    && Arrays.equals(bytes, value().getBytes(UTF_8))
                    && answers.getLast().equals(Answer.integer(expiresAtMs));
            Violation.unless(
                    isRight || expiresAtMs == 0 || exchanges.isExcused(),
                    "L17: %s lacks value %d or the expiry %d, and has %s",
                    name,
                    values,
                    expiresAtMs,
                    answers.getLast());
            begin();
        });
    }
}
