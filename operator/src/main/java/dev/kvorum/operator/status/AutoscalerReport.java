package dev.kvorum.operator.status;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.crds.status.AutoscalerStatus;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.operator.act.Outcome;
import dev.kvorum.operator.act.Outcome.Deed;
import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows the autoscaler's decision in the KVCluster's status. The load figures in it are not refreshed while size and
 * reason stay the same, so that the status is not rewritten for each sample.
 */
public final class AutoscalerReport {
    private AutoscalerReport() {}

    /**
     * If the autoscaler's decision differs from the one in the status, adds it to the list of what this pass did. It
     * then gets a Kubernetes Event and a line in {@code status.journal}.
     */
    public static Outcome addTo(Outcome outcome, Observed seen) {
        String verb = seen.spec().autoscaling().mode() == Autoscaling.Mode.AUTO ? "wants " : "recommends ";
        Stream<Deed> decided = news(seen).stream()
                .map(decision -> new Deed(
                        Reason.AUTOSCALER_DECIDED, verb + decision.replicas() + " nodes. " + decision.message()));
        return new Outcome(Stream.concat(decided, outcome.deeds().stream()).toList(), outcome.failure());
    }

    static @Nullable AutoscalerStatus status(Observed seen, Instant now) {
        String since = now.truncatedTo(ChronoUnit.SECONDS).toString();
        return news(seen)
                .map(decision -> new AutoscalerStatus(decision.replicas(), decision.messageAt(since), since))
                .or(() -> former(seen))
                .filter(status -> isOn(seen))
                .orElse(null);
    }

    private static Optional<Decision> news(Observed seen) {
        return seen.advice()
                .autoscaler()
                .filter(decision -> isOn(seen)
                        && former(seen).filter(status -> says(status, decision)).isEmpty());
    }

    private static boolean says(AutoscalerStatus status, Decision decision) {
        return Objects.equals(status.targetReplicas(), decision.replicas())
                && String.valueOf(status.reason()).startsWith(decision.reason().word() + ":");
    }

    private static Optional<AutoscalerStatus> former(Observed seen) {
        return Optional.ofNullable(seen.status()).map(KVClusterStatus::autoscaler);
    }

    private static boolean isOn(Observed seen) {
        return seen.spec().autoscaling().mode() != Autoscaling.Mode.OFF;
    }
}
