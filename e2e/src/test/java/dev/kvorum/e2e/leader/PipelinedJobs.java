package dev.kvorum.e2e.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.RedisTalk.Said;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Producers pipeline a job and then its id, without a transaction. Consumers move an id to a list in another slot, and
 * must find its job.
 */
final class PipelinedJobs {

    private final AtomicLong ids = new AtomicLong();
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Long> delivered = ConcurrentHashMap.newKeySet();

    boolean produce(RoamingClient client) {
        long number = ids.incrementAndGet();
        String id = Long.toString(number);
        client.pipeline(List.of(List.of("HSET", "job:" + id, "id", id), List.of("LPUSH", "queue", id)));
        acknowledged.add(number);
        return true;
    }

    boolean consume(RoamingClient client) {
        Said moved = client.call("BLMOVE", "queue", "taken", "RIGHT", "LEFT", "1");
        if (RoamingClient.isNull(moved)) {
            return false;
        }
        String id = RoamingClient.text(moved);
        assertThat(delivered.add(Long.valueOf(id))).as("job %s is new", id).isTrue();
        assertThat(client.call("HGET", "job:" + id, "id")).as("job %s", id).isEqualTo(moved);
        return true;
    }

    /** Also covers the ids whose consumers were interrupted by a fault. */
    void assertEachIdHasItsJob(RoamingClient client) {
        Said lists =
                client.multi(List.of(List.of("LRANGE", "queue", "0", "-1"), List.of("LRANGE", "taken", "0", "-1")));
        List<Long> listed = lists.elements().stream()
                .flatMap(list -> RoamingClient.numbers(list).stream())
                .toList();
        Set<Long> distinct = new HashSet<>(listed);
        assertThat(listed.size() - distinct.size()).as("doubled ids").isZero();
        assertThat(acknowledged.stream().filter(id -> !distinct.contains(id)))
                .as("lost ids")
                .isEmpty();
        for (int from = 0; from < listed.size(); from += 500) {
            List<String> jobs =
                    listed.stream().skip(from).limit(500).map(id -> "job:" + id).toList();
            assertThat(Integer.parseInt(RoamingClient.text(client.call("EXISTS", jobs))))
                    .as("existing jobs")
                    .isEqualTo(jobs.size());
        }
        System.out.println("jobs: each of " + listed.size() + " ids is listed once, and has its job");
    }
}
