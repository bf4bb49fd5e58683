package dev.kvorum.e2e.soak;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.Pause;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The values that a counter with one writer may have. */
final class Count {

    private long seen;
    private long unknown;

    /** Checks the new value that the request returns. Returns false if it has none, because it was not carried out. */
    boolean increment(Supplier<OptionalLong> request) {
        try {
            OptionalLong value = request.get();
            if (value.isPresent()) {
                onIncremented(value.getAsLong());
                onSettled();
            }
            return value.isPresent();
        } catch (RoamingClient.Unavailable failure) {
            if (failure.mayBeApplied) {
                onUnknown();
                Pause.of(SoakLoad.REQUEST_TIMEOUT);
            }
            throw failure;
        }
    }

    void onUnknown() {
        unknown++;
    }

    void onIncremented(long value) {
        onRead(value - 1);
        seen = value;
    }

    void onRead(long value) {
        if (value < seen || value > seen + unknown) {
            throw new AssertionError("a counter had %d after %d, with %d unknown increments: one was %s"
                    .formatted(value, seen, unknown, value < seen ? "lost" : "doubled"));
        }
        unknown -= value - seen;
        seen = value;
    }

    /** No increment whose outcome is unknown can still take effect. */
    void onSettled() {
        unknown = 0;
    }
}
