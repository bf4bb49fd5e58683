package dev.kvorum.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk.Said;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A reliable queue: a job stays with its consumer until that has finished it, so a lost reply loses no job. */
abstract class JobQueue {

    /** @param handle what the queue needs to finish the job */
    record Job(int number, String handle) {}

    private final Deliveries deliveries = new Deliveries();

    static JobQueue inAList() {
        return new InAList();
    }

    static JobQueue inHashesAndAList() {
        return new InHashesAndAList();
    }

    static JobQueue inAStream(RoamingClient client) {
        client.call("EVAL", "redis.pcall('XGROUP', 'CREATE', KEYS[1], 'all', '0', 'MKSTREAM')", "1", InAStream.KEY);
        return new InAStream();
    }

    abstract void add(RoamingClient client, String job);

    /** A job that this consumer has taken, and not finished. */
    abstract Optional<Job> held(RoamingClient client, String consumer);

    /** Waits up to a second for a job. */
    abstract Optional<Job> take(RoamingClient client, String consumer);

    abstract void finish(RoamingClient client, String consumer, Job job);

    /** Verify it after the consumers, which empty the queue. */
    Application producer() {
        return new Application() {
            @Override
            public boolean step(RoamingClient client, SplittableRandom random) {
                int job = deliveries.next();
                try {
                    add(client, Integer.toString(job));
                } catch (RoamingClient.Unavailable failure) {
                    if (!failure.mayBeApplied) {
                        deliveries.onRefused(job);
                    }
                    throw failure;
                }
                deliveries.onAcknowledged(job);
                return true;
            }

            @Override
            public void verify(RoamingClient client) {
                deliveries.assertComplete();
            }
        };
    }

    Application consumer(String name) {
        return new Consumer(name);
    }

    private final class Consumer implements Application {

        private final String name;
        private Optional<Job> unfinished = Optional.empty();
        private boolean mayHoldAJob;

        Consumer(String name) {
            this.name = name;
        }

        @Override
        public boolean step(RoamingClient client, SplittableRandom random) {
            try {
                return consume(client);
            } catch (RoamingClient.Unavailable failure) {
                mayHoldAJob = true;
                if (failure.mayBeApplied) {
                    Pause.of(SoakLoad.REQUEST_TIMEOUT);
                }
                throw failure;
            }
        }

        @Override
        public boolean waits() {
            return true;
        }

        @Override
        public void verify(RoamingClient client) {
            do {
                mayHoldAJob = true;
            } while (consume(client));
        }

        private boolean consume(RoamingClient client) {
            Optional<Job> job = mayHoldAJob ? held(client, name) : Optional.empty();
            mayHoldAJob = job.isPresent();
            job = job.or(() -> take(client, name));
            if (job.isEmpty()) {
                return false;
            }
            if (!job.equals(unfinished)) {
                deliveries.onDelivered(job.get().number);
            }
            unfinished = job;
            finish(client, name, job.get());
            unfinished = Optional.empty();
            return true;
        }
    }

    private static class InAList extends JobQueue {

        @Override
        void add(RoamingClient client, String job) {
            client.call("LPUSH", "jobs", job);
        }

        @Override
        Optional<Job> held(RoamingClient client, String consumer) {
            return job(client.call("LINDEX", "jobs:" + consumer, "0"));
        }

        @Override
        Optional<Job> take(RoamingClient client, String consumer) {
            return job(client.pop("BLMOVE", "jobs", "jobs:" + consumer, "RIGHT", "LEFT", "1"));
        }

        @Override
        void finish(RoamingClient client, String consumer, Job job) {
            assertThat(RoamingClient.text(client.call("LREM", "jobs:" + consumer, "0", job.handle)))
                    .as("the copies of %s", job)
                    .isEqualTo("1");
        }

        private static Optional<Job> job(Said reply) {
            return RoamingClient.isNull(reply)
                    ? Optional.empty()
                    : Optional.of(new Job(Integer.parseInt(RoamingClient.text(reply)), RoamingClient.text(reply)));
        }
    }

    /** The producer pipelines a job's hash and then its id, without a transaction. No id may lack its hash. */
    private static final class InHashesAndAList extends InAList {

        @Override
        void add(RoamingClient client, String job) {
            client.pipeline(List.of(List.of("HSET", "job:" + job, "id", job), List.of("LPUSH", "jobs", job)));
        }

        @Override
        void finish(RoamingClient client, String consumer, Job job) {
            assertThat(RoamingClient.numbers(client.multi(List.of(
                            List.of("LREM", "jobs:" + consumer, "0", job.handle),
                            List.of("HGET", "job:" + job.handle, "id"),
                            List.of("DEL", "job:" + job.handle)))))
                    .as("the copies, the content and the deletion of %s", job)
                    .containsExactly(1L, (long) job.number, 1L);
        }
    }

    private static final class InAStream extends JobQueue {

        private static final String KEY = "events";

        @Override
        void add(RoamingClient client, String job) {
            client.call("XADD", KEY, "*", "job", job);
        }

        @Override
        Optional<Job> held(RoamingClient client, String consumer) {
            return job(client.call("XREADGROUP", "GROUP", "all", consumer, "COUNT", "1", "STREAMS", KEY, "0"));
        }

        @Override
        Optional<Job> take(RoamingClient client, String consumer) {
            return job(client.pop(
                    "XREADGROUP", "GROUP", "all", consumer, "COUNT", "1", "BLOCK", "1000", "STREAMS", KEY, ">"));
        }

        @Override
        void finish(RoamingClient client, String consumer, Job job) {
            assertThat(RoamingClient.numbers(client.multi(
                            List.of(List.of("XACK", KEY, "all", job.handle), List.of("XDEL", KEY, job.handle)))))
                    .as("the acknowledgement and deletion of %s", job)
                    .containsExactly(1L, 1L);
        }

        private static Optional<Job> job(Said reply) {
            return reply.elements().stream()
                    .flatMap(stream -> stream.elements().getLast().elements().stream())
                    .map(Said::elements)
                    .findFirst()
                    .map(entry -> new Job(
                            Integer.parseInt(RoamingClient.text(
                                    entry.getLast().elements().getLast())),
                            RoamingClient.text(entry.getFirst())));
        }
    }
}
