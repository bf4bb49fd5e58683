package dev.kvorum.operator.lead;

import dev.kvorum.operator.act.Fence;
import dev.kvorum.operator.act.NotLeadingException;
import dev.kvorum.operator.act.ServerWords;
import dev.kvorum.operator.config.OperatorSettings;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jboss.logging.Logger;

/**
 * Takes and renews the Lease, so that only one of several operators acts. The others keep their caches filled and can
 * take over at once.
 *
 * <p>An operator that loses the Lease writes nothing more and ends its process at once, because another may act from
 * then on. An operator that is asked to stop first ends its passes and then releases the Lease. If its service account
 * may not use the Lease, an operator keeps trying and reports which permission it lacks.
 */
@Singleton
public final class Leadership implements Fence {

    private static final Logger LOG = Logger.getLogger(Leadership.class);
    private static final int LOST = 1;
    private static final int LOOKS_PER_TRY = 4;

    /** How long the shutdown of the operator waits for a write that is under way, and for the release of the Lease. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final OperatorSettings settings;
    private final Runnable exit;
    private final Election election;
    private final LeaseDoor door;
    private final ReadWriteLock writes = new ReentrantReadWriteLock();
    private final CountDownLatch over = new CountDownLatch(1);

    // Not virtual: busy virtual threads are never preempted, and would keep these from their two carriers.
    private final Thread tries = Thread.ofPlatform().daemon().name("lease").unstarted(this::tryUntilOver);
    private final Thread guard =
            Thread.ofPlatform().daemon().name("lease-guard").unstarted(this::guardUntilOver);
    private volatile Runnable listener = () -> {};
    private volatile String trouble = "it has not tried to acquire the Lease yet";
    private volatile boolean isStopping;

    @Inject
    public Leadership(OperatorSettings settings, MeterRegistry meters, KubernetesClient client) {
        this(settings, meters, client, () -> Runtime.getRuntime().halt(LOST));
    }

    /** For tests: {@code exit} is run instead of ending the process. */
    public Leadership(OperatorSettings settings, MeterRegistry meters, KubernetesClient client, Runnable exit) {
        String identity = settings.identity().orElseGet(() -> UUID.randomUUID().toString());
        this.settings = settings;
        this.exit = exit;
        this.election = new Election(identity, settings.lease().renewDeadline());
        this.door = new LeaseDoor(client, settings, identity);
        Gauge.builder("kvorum.operator.leading", () -> leads() ? 1 : 0)
                .description("Whether this operator is the leader")
                .register(meters);
    }

    public boolean leads() {
        return !settings.leaderElection() || election.leads(nowMs());
    }

    /** Sets the listener that is called once, when this operator begins to lead. */
    public void onLead(Runnable told) {
        this.listener = told;
    }

    /**
     * Why this operator does not know whether it may lead, for example because its service account may not read the
     * Lease. Empty if it knows.
     */
    public Optional<String> trouble() {
        return leads() || trouble.isEmpty() ? Optional.empty() : Optional.of(trouble);
    }

    @Override
    public void during(Runnable write) {
        writes.readLock().lock();
        try {
            if (!leads()) {
                throw new NotLeadingException();
            }
            write.run();
        } finally {
            writes.readLock().unlock();
        }
    }

    /**
     * Starts competing for the Lease. This runs after the Java Operator SDK has filled its caches, so that the operator
     * can act as soon as it holds the Lease.
     */
    public void onStart(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER + 200) StartupEvent event) {
        if (settings.leaderElection()) {
            tries.start();
            guard.start();
        } else {
            listener.run();
        }
    }

    /**
     * Records that the operator is shutting down, before the Java Operator SDK stops its passes. The Lease is still
     * renewed until they have ended.
     */
    public void onStop(@Observes @Priority(1) ShutdownEvent event) {
        isStopping = true;
    }

    /** Releases the Lease at shutdown, after the Java Operator SDK has stopped its passes. */
    public void onStopped(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER + 200) ShutdownEvent event) {
        if (!settings.leaderElection()) {
            return;
        }
        over.countDown();
        Thread last = Thread.ofVirtual().name("lease-last").start(this::giveBack);
        try {
            if (!last.join(PATIENCE)) {
                LOG.warnf("could not release the Lease %s within %s; it will expire", door, PATIENCE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for a write that is under way, blocks all further ones, and only then releases the Lease. Otherwise this
     * operator could still write while the next one already leads.
     */
    private void giveBack() {
        boolean led = leads();
        try {
            tries.join();
            writes.writeLock().lock();
            try {
                election.resign();
            } finally {
                writes.writeLock().unlock();
            }
            if (led && door.giveBack()) {
                LOG.infof("released the Lease %s", door);
            }
        } catch (KubernetesClientException e) {
            LOG.warnf("could not release the Lease %s, which will expire: %s", door, ServerWords.of(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tryUntilOver() {
        try {
            do {
                tryOnce();
            } while (!over.await(settings.lease().retryPeriod().toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void tryOnce() {
        long askedMs = nowMs();
        try {
            var lease = door.read();
            boolean isWritten = switch (election.onRead(askedMs, lease)) {
                case TAKE, RENEW -> door.write(lease);
                case WAIT -> false;
            };
            tell("");
            if (isWritten && election.onWritten(askedMs)) {
                LOG.infof("this operator is now the leader");
                listener.run();
            }
        } catch (KubernetesClientException e) {
            tell("cannot acquire the Lease %s: %s".formatted(door, ServerWords.of(e)));
        }
    }

    private void tell(String news) {
        if (!news.equals(trouble) && !news.isEmpty()) {
            LOG.warnf("%s; this operator does nothing without the Lease, and keeps trying", news);
        }
        trouble = news;
    }

    /**
     * Ends the process when the Lease is lost. This check runs on a thread of its own, because the thread that renews
     * the Lease may hang in a request.
     */
    private void guardUntilOver() {
        long pauseMs = settings.lease().retryPeriod().toMillis() / LOOKS_PER_TRY;
        try {
            while (!over.await(pauseMs, TimeUnit.MILLISECONDS)) {
                if (election.isLost(nowMs())) {
                    over.countDown();
                    end();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void end() {
        if (isStopping) {
            LOG.warnf("lost the Lease %s while shutting down", door);
            return;
        }
        LOG.errorf(
                "lost the Lease %s; exiting, because another operator may now"
                        + " be the leader. Check why the API server was unreachable for %s",
                door, settings.lease().renewDeadline());
        exit.run();
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
