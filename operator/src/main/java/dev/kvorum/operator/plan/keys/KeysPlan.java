package dev.kvorum.operator.plan.keys;

import dev.kvorum.crds.spec.Security;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Policy;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.desired.Doors;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.spec.ClientPolicy;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one pass does about a cluster's keys. Its step never waits, because the node that it would wait for may need a
 * later step to come back.
 *
 * @param finding the condition {@code Secure}
 * @param lookAgain the time until a certificate is due, if the periodic pass would be too late for it
 */
public record KeysPlan(Step step, Finding finding, Optional<Duration> lookAgain) {

    private static final String NAME = "store keys";
    private static final Duration SOON = Duration.ofSeconds(30);

    /** Plans for a cluster in which these pods are to run. */
    public static KeysPlan of(Observed seen, List<String> pods, Lifetimes lifetimes, Instant now) {
        Optional<String> taken = takenName(seen);
        if (taken.isPresent()) {
            String why = "keys cannot be created or renewed while Secret " + taken.get()
                    + " does not belong to this KVCluster";
            return new KeysPlan(
                    onlyTheToken(seen), new Finding(ConditionType.SECURE, Reason.NAME_TAKEN, why), Optional.empty());
        }
        var doors = new DoorCertificate(seen, lifetimes, now);
        var supplied = new UserSecrets(seen, now);
        KeySet present =
                seen.keys().stored().map(set -> PeerKeys.adopted(seen, set)).orElseGet(() -> PeerKeys.first(seen));
        KeySet next = withRules(doors.next(PeerKeys.next(seen, present, now), supplied, pods), seen, supplied);
        return new KeysPlan(
                Step.proceed(NAME, new SecretWrites(seen, next).actions()),
                doors.told(next, Exposure.of(seen, next, supplied.problems())),
                doors.dueAt(next)
                        .map(due -> Duration.between(now, due))
                        .filter(wait -> wait.isPositive() && wait.compareTo(SOON) < 0));
    }

    /** Whether the node would ignore that the spec closes a door. No cluster is founded on such a node. */
    public static boolean isTooOld(Observed seen, PodSeen pod) {
        return pod.answer().lacksKeys() && !ClientPolicy.of(seen).isOpen();
    }

    /**
     * Whether the cluster runs without keys, because somebody else's Secret has a name that they need. That is only for
     * a cluster that neither asks for security nor ever had keys.
     */
    public static boolean goesWithoutKeys(Observed seen) {
        return takenName(seen)
                        .filter(name -> !name.equals(seen.cluster().adminSecret()))
                        .isPresent()
                && ClientPolicy.of(seen).isOpen()
                && Security.of(seen.spec()).certificateSecret() == null
                && Security.of(seen.spec()).clientCaSecret() == null
                && seen.keys().stored().isEmpty()
                && seen.claims().stream().noneMatch(ClaimSeen::isSecured);
    }

    private static Step onlyTheToken(Observed seen) {
        String name = seen.cluster().adminSecret();
        return seen.secret(name).isPresent()
                ? Step.done(NAME)
                : Step.proceed(
                        NAME, List.of(new Action.CreateSecret(ClusterSecrets.named(seen.cluster(), name), Map.of())));
    }

    private static Optional<String> takenName(Observed seen) {
        return ClusterSecrets.names(seen.cluster()).stream()
                .filter(name -> seen.secret(name)
                        .filter(secret -> !seen.cluster().owns(secret))
                        .isPresent())
                .findFirst();
    }

    private static KeySet withRules(KeySet set, Observed seen, UserSecrets supplied) {
        Security security = Security.of(seen.spec());
        ClientPolicy wanted = ClientPolicy.of(seen);
        var external = new ExternalAccess(seen);
        List<X509Certificate> clientCas = security.clientCaSecret() == null
                ? List.of()
                : supplied.clientCas(security.clientCaSecret())
                        .orElse(set.keys().clientCas());
        // One edit may remove spec.external and open the doors. They stay closed until the load balancer is gone.
        boolean isExposed = external.service().isPresent();
        var policy = new Policy(
                set.policy().accept(),
                set.policy().use(),
                isExposed || wanted.requiresTls() ? Policy.Tls.REQUIRED : Policy.Tls.OPTIONAL,
                !isExposed && wanted.anonymous(),
                external.address(Doors.RESP).orElse(null));
        return set.with(new Keys(policy, set.keys().peers(), set.keys().doors(), clientCas));
    }
}
