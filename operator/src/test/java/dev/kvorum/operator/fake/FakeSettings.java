package dev.kvorum.operator.fake;

import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.plan.keys.Lifetimes;
import java.time.Duration;
import java.util.Optional;

/** The operator's default settings, except for the polling interval, the Lease's renew deadline and the node image. */
public record FakeSettings(Duration pause, Duration renewDeadline, String nodeImage)
        implements OperatorSettings, OperatorSettings.Lease {

    public FakeSettings(Duration pause) {
        this(pause, Duration.ofSeconds(10));
    }

    public FakeSettings(Duration pause, Duration renewDeadline) {
        this(pause, renewDeadline, "kvorum/kv-node:0.1.0");
    }

    @Override
    public String namespace() {
        return "kvorum-system";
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
        return pause;
    }

    @Override
    public Duration pollAtRest() {
        return pause;
    }

    @Override
    public boolean leaderElection() {
        return false;
    }

    @Override
    public Optional<String> identity() {
        return Optional.empty();
    }

    @Override
    public Lease lease() {
        return this;
    }

    @Override
    public String name() {
        return "kvorum-operator";
    }

    @Override
    public Duration duration() {
        return Duration.ofSeconds(15);
    }

    @Override
    public Duration retryPeriod() {
        return Duration.ofSeconds(2);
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
