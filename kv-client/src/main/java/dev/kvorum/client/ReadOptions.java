package dev.kvorum.client;

/** How many replicas a read waits for, and which writes it must see. Immutable. */
public final class ReadOptions {

    final Parameters parameters;

    private ReadOptions(Parameters parameters) {
        this.parameters = parameters;
    }

    /** Waits for as many replicas as the bucket's settings prescribe for reads. */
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

    /**
     * Makes the read see at least all writes that an earlier read or write of the same key saw.
     *
     * @param context the one that the earlier request returned
     */
    public ReadOptions withContext(String context) {
        return new ReadOptions(parameters.withHeader("kvorum-context", Checks.context(context)));
    }
}
