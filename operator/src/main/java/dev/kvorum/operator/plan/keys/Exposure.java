package dev.kvorum.operator.plan.keys;

import dev.kvorum.keys.Policy;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.node.KeysReport;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the condition {@code Secure}. A door counts as open until both the policy and every node say that it is
 * closed. The reason is that of the first gap, and the message lists all.
 */
final class Exposure {

    private final Observed seen;
    private final KeySet set;
    private final List<Finding> gaps = new ArrayList<>();

    private Exposure(Observed seen, KeySet set) {
        this.seen = seen;
        this.set = set;
    }

    static Finding of(Observed seen, KeySet set, List<String> problems) {
        var exposure = new Exposure(seen, set);
        problems.forEach(problem -> exposure.say(Reason.CERTIFICATE_INVALID, problem));
        exposure.judgeNodes();
        exposure.judgeDoors();
        exposure.judgePeers();
        return exposure.finding();
    }

    private void judgeNodes() {
        seen.reports()
                .flatMap(node -> Optional.ofNullable(node.keys())
                        .map(KeysReport::problem)
                        .map(problem -> node.name() + " refuses its new keys: " + problem)
                        .stream())
                .findFirst()
                .ifPresent(problem -> say(Reason.CERTIFICATE_INVALID, problem));
        List<String> keyless = Delivery.keyless(seen);
        if (!keyless.isEmpty()) {
            say(
                    Reason.NODES_TOO_OLD,
                    "nodes without keys accept any client: " + String.join(", ", keyless)
                            + ". Update spec.image; if it is already current,"
                            + " restart them by changing spec.pod.annotations");
        }
    }

    private void judgeDoors() {
        if (set.policy().anonymous()) {
            say(Reason.ANONYMOUS_ALLOWED, "clients need no credentials until spec.security.anonymous is false");
        } else {
            sayLate(Reason.ANONYMOUS_ALLOWED, "anonymous clients", KeysReport::anonymous);
        }
        if (set.policy().tls() == Policy.Tls.OPTIONAL) {
            say(Reason.PLAIN_ALLOWED, "clients need no TLS until spec.security.tls is Required");
        } else {
            sayLate(Reason.PLAIN_ALLOWED, "plaintext clients", KeysReport::acceptsPlainClients);
        }
    }

    private void judgePeers() {
        if (PeerKeys.awaitsLevel(seen, set)) {
            say(
                    Reason.PEERS_PLAIN,
                    "traffic between nodes is unencrypted until the feature level is " + PeerKeys.FEATURE_LEVEL);
        } else if (set.policy().accept().contains(Policy.PLAIN)) {
            say(Reason.PEERS_PLAIN, "nodes still accept plaintext peers");
        } else {
            sayLate(Reason.PEERS_PLAIN, "plaintext peers", KeysReport::acceptsPlainPeers);
        }
    }

    private void sayLate(Reason reason, String whom, Predicate<KeysReport> isOpen) {
        String late = seen.reports()
                .filter(node -> node.keys() != null && isOpen.test(node.keys()))
                .map(NodeReport::name)
                .collect(Collectors.joining(", "));
        if (!late.isEmpty()) {
            say(reason, whom + " are accepted until the new policy reaches " + late);
        }
    }

    private Finding finding() {
        // A silent node may still have an open policy, but one that goes down does not open a closed cluster.
        if (gaps.isEmpty()
                && !wasClosed()
                && (seen.ring().isEmpty() || !Delivery.silent(seen).isEmpty())) {
            say(Reason.NODES_MISSING, "not every node has confirmed that it requires TLS and authentication");
        } else if (gaps.isEmpty()) {
            say(Reason.CLOSED, "clients need TLS and credentials, and peers need the cluster's key");
        }
        String message = gaps.stream().map(Finding::message).collect(Collectors.joining("; "));
        return new Finding(ConditionType.SECURE, gaps.getFirst().reason(), message + progress());
    }

    private String progress() {
        if (PeerKeys.step(set) == 3 || PeerKeys.awaitsLevel(seen, set)) {
            return "";
        }
        List<String> awaited = Delivery.awaited(seen);
        return "; " + PeerKeys.describe(set) + (awaited.isEmpty() ? "" : "; waiting for " + String.join(", ", awaited));
    }

    private boolean wasClosed() {
        return Stream.ofNullable(seen.status())
                .flatMap(status -> status.conditions().stream())
                .anyMatch(condition -> condition.reason().equals(Reason.CLOSED.word()));
    }

    private void say(Reason reason, String message) {
        gaps.add(new Finding(ConditionType.SECURE, reason, message));
    }
}
