package dev.kvorum.client;

import io.vertx.core.Vertx;

/** The example of {@code docs/reference/java-client.md}. */
final class Example {

    private Example() {}

    static String run(Vertx vertx, String uri, ClientOptions options) {
        try (var kvorum = KvorumClient.connect(vertx, uri, options)) {
            Bucket orders = kvorum.bucket("orders");
            orders.put("o-17", Value.json("{\"total\":42}")).await();

            Entry entry = orders.get("o-17", ReadOptions.quorum()).await().orElseThrow();
            WriteOptions replacing = WriteOptions.quorum().withContext(entry.context());
            orders.put("o-17", Value.json("{\"total\":43}"), replacing).await();

            long visits = kvorum.plain().increment(Key.of("visits"), 1).await();
            return entry.value().asText() + " " + visits; // {"total":42} 1
        }
    }

    static void finishJob(Bucket locks) {
        Key todo = Key.of("{job-7}:todo");
        Key done = Key.of("{job-7}:done");
        Written job = locks.put(
                        todo, Value.text("paint"), WriteOptions.defaults().ifAbsent())
                .await();

        Transaction finishing = Transaction.empty()
                .delete(todo, WriteOptions.defaults().ifMatch(job.etag()))
                .put(done, Value.text("painted"));
        locks.commit(finishing).await(); // PRECONDITION_FAILED if the job has changed meanwhile
    }
}
