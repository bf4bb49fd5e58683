package dev.kvorum.charts.stand;

import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.plan.keys.Lifetimes;
import java.time.Duration;
import java.util.Optional;

/**
 * The operator's settings for tests: those of the Helm chart, but with shorter times.
 *
 * @param pod the name of the operator
 * @param name the name of the leader election's Lease
 * @param resync how long a KVCluster may go without being reconciled
 */
record StandSettings(String pod, String name, Duration resync) implements OperatorSettings, OperatorSettings.Lease {

    @Override
    public String nodeImage() {
        return "kvorum/kv-node:0.1.0";
    }

    @Override
    public String namespace() {
        return Stand.NAMESPACE;
    }

    @Override
    public int adminPort() {
        return 9600;
    }

    @Override
    public boolean assignedUsers() {
        return false;
    }

    @Override
    public Duration pollWhileSettling() {
        return Duration.ofMillis(20);
    }

    @Override
    public Duration pollAtRest() {
        return Duration.ofMillis(100);
    }

    @Override
    public boolean leaderElection() {
        return true;
    }

    @Override
    public Optional<String> identity() {
        return Optional.of(pod);
    }

    @Override
    public Lease lease() {
        return this;
    }

    @Override
    public Duration duration() {
        return Duration.ofSeconds(10);
    }

    @Override
    public Duration renewDeadline() {
        return Duration.ofSeconds(8);
    }

    @Override
    public Duration retryPeriod() {
        return Duration.ofMillis(200);
    }

    @Override
    public Duration certificateLife() {
        return Lifetimes.DEFAULT.certificate();
    }

    @Override
    public Duration caOverlap() {
        return Lifetimes.DEFAULT.caOverlap();
    }
}
