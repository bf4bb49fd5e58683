package dev.kvorum.benchmarks.servers;

import io.vertx.core.json.JsonObject;

/** The buckets of {@link KvorumCluster#startMixed}. RESP clients choose one with {@code SELECT}. */
public enum BucketKind {
    QUORUM(0, "quorum"),
    LEADER(1, "leader"),
    /** The bucket that the manual recommends for Redis applications. */
    ONE_SLOT(2, "oneSlot");

    private final int database;
    private final String word;

    BucketKind(int database, String word) {
        this.database = database;
        this.word = word;
    }

    public int database() {
        return database;
    }

    public String word() {
        return word;
    }

    JsonObject document() {
        JsonObject bucket = KvorumAdmin.bucket("quorum").put("database", database);
        return switch (this) {
            case QUORUM -> bucket;
            case LEADER -> bucket.put("name", "leader").put("mode", "leader");
            case ONE_SLOT ->
                bucket.put("name", "redis")
                        .put("mode", "leader")
                        .put("oneSlot", true)
                        .put("scripts", true)
                        .put("maxPairBytes", 131_072);
        };
    }
}
