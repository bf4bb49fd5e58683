package dev.kvorum.e2e.soak;

/** The values that a counter with one writer may have. */
final class Count {

    private long seen;
    private long unknown;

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
