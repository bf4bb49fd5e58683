package dev.kvorum.client;

/** How many replicas a read waits for, and which writes it must see. Immutable. */
public final class ReadOptions {

    final Parameters parameters;

    private ReadOptions(Parameters parameters) {
        this.parameters = parameters;
    }

    /** As many replicas as the settings of the bucket say. */
    public static ReadOptions defaults() {
        return new ReadOptions(Parameters.NONE);
    }

    public static ReadOptions one() {
        return replicas(1);
    }

    public static ReadOptions quorum() {
        return new ReadOptions(Parameters.NONE.withQuery("r", "quorum"));
    }

    public static ReadOptions all() {
        return new ReadOptions(Parameters.NONE.withQuery("r", "all"));
    }

    public static ReadOptions replicas(int count) {
        return new ReadOptions(Parameters.NONE.withCount("r", count));
    }

    /** Accepts only a state that covers this context, which comes from an earlier read or write of the same key. */
    public ReadOptions withContext(String context) {
        return new ReadOptions(parameters.withHeader("kvorum-context", Checks.context(context)));
    }
}
