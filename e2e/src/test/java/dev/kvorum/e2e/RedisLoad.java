package dev.kvorum.e2e;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** Collections and transfers in a database of a single-shard Redis, and in a bucket with {@code crossSlot}. */
final class RedisLoad implements AutoCloseable {

    /** The entries for {@code spec.buckets}, which 0.3.0 and later releases know. */
    static final String BUCKETS = """
              - {name: single, redis: true}
              - {name: spread, mode: leader, crossSlot: true, scripts: true}
            """;

    private final List<RetryingClient> clients;
    private final List<CollectionLoad> collections;
    private final List<TransferLoad> transfers;

    /** @param buckets the buckets to use, which are none with an earlier release */
    RedisLoad(Supplier<List<String>> addresses, List<String> buckets) {
        clients = buckets.stream()
                .map(bucket -> new RetryingClient(addresses, bucket))
                .toList();
        collections = clients.stream()
                .map(client -> new CollectionLoad(client, "growing-", 30))
                .toList();
        collections.forEach(CollectionLoad::start);
        transfers = clients.stream().map(TransferLoad::new).toList();
    }

    /** Stops the load, checks all that it has written, and says how much that is. */
    String endUnharmed() throws IOException {
        int elements = 0;
        int transferred = 0;
        for (int i = 0; i < clients.size(); i++) {
            elements += collections.get(i).endUnharmed();
            transferred += transfers.get(i).endUnharmed();
        }
        long retries = clients.stream().mapToLong(RetryingClient::retries).sum();
        return "%d transfers and %d elements of each type in a Redis and across slots; %d requests tried twice"
                .formatted(transferred, elements, retries);
    }

    @Override
    public void close() throws IOException {
        collections.forEach(CollectionLoad::close);
        transfers.forEach(TransferLoad::close);
        for (RetryingClient client : clients) {
            client.close();
        }
    }
}
