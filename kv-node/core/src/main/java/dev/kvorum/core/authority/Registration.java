package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.NewVolume;
import dev.kvorum.core.authority.command.Command.Register;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.CommandResult.Refused;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.state.AuthorityState;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Registers this process with the authority after a start. Retries with back-off until the process is accepted as a
 * node, or is refused for good.
 */
final class Registration {

    private final AuthorityConfig config;
    private final RandomGenerator random;
    private Arrival arrival;
    private Phase phase = Phase.ASKING;
    private long nextMs;
    private int pauseMs;

    /** Whether the authority has yet to admit this process as a node, has admitted it, or has refused it for good. */
    enum Phase {
        ASKING,
        IN,
        REFUSED
    }

    Registration(Arrival arrival, AuthorityConfig config, RandomGenerator random) {
        this.arrival = arrival;
        this.config = config;
        this.random = random;
        this.pauseMs = config.retryMs();
    }

    Start start() {
        return arrival.start();
    }

    /** What a process says about itself in this command; null if the command is no registration. */
    static @Nullable Start startOf(Command command) {
        if (command instanceof NewVolume anew) {
            return anew.start();
        }
        return command instanceof Register register ? register.start() : null;
    }

    private boolean isAnew() {
        return arrival instanceof Arrival.Anew;
    }

    /**
     * The registration command to send now; null during the back-off, and after the process was accepted or refused for
     * good.
     */
    @Nullable
    Command due(long nowMs, AuthorityState known) {
        if (phase != Phase.ASKING || nowMs < nextMs) {
            return null;
        }
        Start start = arrival.start();
        boolean isListed = known.node(start.node().id()) != null;
        long generation =
                isListed ? Math.max(start.generation(), known.charter().generation()) : Start.NO_GENERATION;
        Start present = new Start(start.clusterId(), generation, start.node(), start.volume(), start.featureLevel());
        return switch (arrival) {
            case Arrival.Kept ignored -> new Register(present);
            case Arrival.Anew ignored -> new NewVolume(present, new Proof.None());
        };
    }

    void onAnswer(long nowMs, CommandResult answer, Consumer<? super AuthorityEffect> out) {
        switch (answer) {
            case CommandResult.Registered registered -> {
                phase = Phase.IN;
                out.accept(new AuthorityEffect.Registered(registered));
            }
            case Refused(RefusalCode code, String ignored)
            when code == RefusalCode.NODE_UNKNOWN && isAnew() -> arrival = new Arrival.Kept(arrival.start());
            case Refused(RefusalCode code, String detail)
            when code.mayPass() -> {
                pause(nowMs);
                out.accept(new AuthorityEffect.RegistrationWaits(code, detail));
            }
            case Refused(RefusalCode code, String detail) -> {
                phase = Phase.REFUSED;
                out.accept(new AuthorityEffect.RegistrationRefused(code, detail));
            }
            case CommandResult.Done ignored -> pause(nowMs);
            case CommandResult.SessionOpened ignored -> pause(nowMs);
            case CommandResult.LossAccepted _, CommandResult.UserKept _ -> pause(nowMs);
        }
    }

    private void pause(long nowMs) {
        nextMs = nowMs + pauseMs / 2 + random.nextInt(pauseMs);
        pauseMs = Math.min(config.longestPauseMs(), 2 * pauseMs);
    }
}
