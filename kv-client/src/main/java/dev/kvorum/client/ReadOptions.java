package dev.kvorum.client;

import dev.kvorum.client.Parameters.Option;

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
        return new ReadOptions(Parameters.NONE.with(Option.R, "quorum"));
    }

    public static ReadOptions all() {
        return new ReadOptions(Parameters.NONE.with(Option.R, "all"));
    }

    public static ReadOptions replicas(int count) {
        return new ReadOptions(Parameters.NONE.withCount(Option.R, count));
    }

    /**
     * Makes the read see at least all writes that an earlier read or write of the same key saw.
     *
     * @param context the one that the earlier request returned
     */
    public ReadOptions withContext(String context) {
        return new ReadOptions(parameters.with(Option.CONTEXT, Checks.context(context)));
    }
}
