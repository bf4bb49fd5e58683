package dev.kvorum.operator.plan.keys;

import dev.kvorum.crds.spec.Security;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.Keys;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.spec.Identity;
import dev.kvorum.operator.plan.step.Finding;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes and renews the operator's CA and the doors' certificate, and publishes each new CA before its certificate is
 * served. It waits for no node, because after a long stop none may answer. Only the removal of a former CA from
 * {@code ca.crt} waits, until no node shows a certificate of it.
 */
final class DoorCertificate {

    /** When the operator signed the certificate. Absent for a certificate of the user. */
    private static final String SIGNED = "certificate-signed";

    /** Since when a new CA is published. Absent once it signs. */
    private static final String PUBLISHED = "ca-published";

    /** The host outside Kubernetes that the operator's certificate names, if any. */
    private static final String EXTERNAL = "certificate-external";

    private final Observed seen;
    private final Lifetimes lifetimes;
    private final Instant now;
    private final CaOverlap overlap;

    /** Until when the present certificate stays in place of one from another CA. */
    private Optional<Instant> heldUntil = Optional.empty();

    DoorCertificate(Observed seen, Lifetimes lifetimes, Instant now) {
        this.seen = seen;
        this.lifetimes = lifetimes;
        this.now = now;
        this.overlap = new CaOverlap(lifetimes.caOverlap(), now);
    }

    /** The set with the CA and the certificate that are due now. Called once. */
    KeySet next(KeySet set, UserSecrets supplied, List<String> pods) {
        String secret = Security.of(seen.spec()).certificateSecret();
        // The answers were lost with the CA, and an old request must not cut the next overlap short.
        KeySet next = withCa(set.ca() == null ? Request.SWITCH_CA.answered(seen, set) : set);
        next = secret == null ? withOwn(next) : withSupplied(next, supplied.certificate(secret, pods));
        return Request.SWITCH_CA.answered(seen, overlap.noted(set, next));
    }

    /** Adds to the condition {@code Secure} when the nodes switch to a new CA. */
    Finding told(KeySet set, Finding secure) {
        return heldUntil
                .or(() -> switchAt(set))
                .map(time -> new Finding(
                        secure.type(),
                        secure.reason(),
                        secure.message() + "; the nodes switch to the certificate of a new CA at "
                                + time.truncatedTo(ChronoUnit.SECONDS)
                                + ". If all applications have reloaded ca.crt, kvorum keys switch-ca does it now"))
                .orElse(secure);
    }

    /** Makes, replaces or renews the CA, if that is due. */
    private KeySet withCa(KeySet set) {
        Credential ca = set.ca();
        if (ca == null || Request.REPLACE_CA.isOpen(seen, set)) {
            KeySet answered = Request.REPLACE_CA.answered(seen, set);
            String name = "Kvorum CA " + Stamp.hash(List.of(seen.cluster().uid(), now.toString(), answered.notes()));
            KeySet replaced = answered.withCas(Issuer.ca(name, now), signer(set));
            return set.keys().doors() == null || Request.SWITCH_CA.isOpen(seen, set)
                    ? replaced
                    : replaced.noting(PUBLISHED, now);
        }
        Credential renewed = isAged(ca.leaf()) ? Issuer.renewed(ca, now) : ca;
        return switchAt(set).filter(now::isBefore).isPresent() && !Request.SWITCH_CA.isOpen(seen, set)
                ? set.withCas(renewed, set.formerCa())
                : set.withCas(renewed, null).forgetting(PUBLISHED);
    }

    /** Keeps or renews a certificate of the operator's CA. */
    private KeySet withOwn(KeySet set) {
        X509Certificate newest = Objects.requireNonNull(set.ca()).leaf();
        Credential signer = signer(set);
        if (signer == null) {
            // The CA that clients trust was lost. Its certificate serves while they learn the new one.
            return set.trusting(union(List.of(newest), set.trusted()));
        }
        List<X509Certificate> cas = List.of(signer.leaf(), newest);
        Credential present = set.keys().doors();
        if (present != null && !isDue(set, present.leaf(), signer.leaf())) {
            return showing(set, present, cas);
        }
        if (isHeld(set, List.of(signer.leaf()), cas)) {
            return publishing(set, cas);
        }
        Credential signed = Issuer.signed(signer, names(seen.cluster()), now, lifetimes.certificate());
        KeySet noted = externalHost().map(host -> set.noting(EXTERNAL, host)).orElseGet(() -> set.forgetting(EXTERNAL));
        return Request.RENEW_CERTIFICATE.answered(
                seen, showing(noted, signed, cas).noting(SIGNED, now));
    }

    /** While the user's Secret is bad, its last good certificate stays. If it never had one, the operator's serves. */
    private KeySet withSupplied(KeySet set, Optional<UserSecrets.Certificate> good) {
        if (good.isEmpty()) {
            return set.keys().doors() == null || set.time(SIGNED).isPresent()
                    ? adding(
                            withOwn(set),
                            set.trusted().stream()
                                    .filter(ca -> overlap.isRecent(set, ca))
                                    .toList())
                    : set;
        }
        Credential wanted = good.get().credential();
        List<X509Certificate> cas = good.get().cas();
        if (!isHeld(set, wanted.chain(), cas)) {
            return showing(set, wanted, cas).forgetting(SIGNED);
        }
        List<X509Certificate> coming = cas.isEmpty() ? List.of(wanted.chain().getLast()) : cas;
        return set.time(SIGNED).isPresent() ? adding(withOwn(set), coming) : publishing(set, coming);
    }

    /** Whether applications may rely on the present certificate, and cannot be expected to accept this chain yet. */
    private boolean isHeld(KeySet set, List<X509Certificate> chain, List<X509Certificate> cas) {
        Credential present = set.keys().doors();
        if (present == null
                || present.chain().equals(chain)
                || !UserSecrets.names(present.leaf(), seen.cluster().clientHost())
                || Request.SWITCH_CA.isOpen(seen, set)
                // cert-manager may write its Secret some seconds after the KVCluster was created.
                || (set.time(SIGNED).isPresent() && Identity.of(seen) instanceof Identity.Fresh)) {
            return false;
        }
        Optional<Instant> end = overlap.end(set, chain, cas);
        heldUntil = heldUntil.or(() -> end);
        return end.isPresent();
    }

    /** Keeps the present certificate, which must stay valid for applications that get a {@code ca.crt} only now. */
    private KeySet publishing(KeySet set, List<X509Certificate> coming) {
        List<X509Certificate> present = set.trusted().isEmpty()
                ? List.of(Objects.requireNonNull(set.keys().doors()).chain().getLast())
                : set.trusted().stream()
                        .filter(ca -> !overlap.isRecent(set, ca))
                        .toList();
        return set.trusting(union(coming, present));
    }

    private static KeySet adding(KeySet set, List<X509Certificate> coming) {
        return set.trusting(union(set.trusted(), coming));
    }

    /** When the certificate must next be signed anew. */
    Optional<Instant> dueAt(KeySet set) {
        return Stream.of(renewAt(set), switchAt(set), heldUntil)
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    private boolean isDue(KeySet set, X509Certificate present, X509Certificate signer) {
        return !present.getIssuerX500Principal().equals(signer.getSubjectX500Principal())
                || now.isBefore(present.getNotBefore().toInstant())
                || !UserSecrets.namesNodesOf(seen.cluster(), present)
                || renewAt(set).filter(now::isBefore).isEmpty()
                || !externalHost().equals(Optional.ofNullable(set.notes().get(EXTERNAL)))
                || Request.RENEW_CERTIFICATE.isOpen(seen, set);
    }

    /** The setting may have changed since the certificate was signed, so the shorter life counts. */
    private Optional<Instant> renewAt(KeySet set) {
        return set.time(SIGNED).map(signed -> third(signed, earlier(end(set), signed.plus(lifetimes.certificate()))));
    }

    /** A CA that was lost cannot renew the certificate, so then the overlap ends well before the certificate does. */
    private Optional<Instant> switchAt(KeySet set) {
        return set.time(PUBLISHED).map(published -> {
            Instant planned = published.plus(lifetimes.caOverlap());
            return set.formerCa() == null ? earlier(planned, third(published, end(set))) : planned;
        });
    }

    private boolean isAged(X509Certificate ca) {
        Instant start = ca.getNotBefore().toInstant();
        return now.isBefore(start) || now.isAfter(third(start, ca.getNotAfter().toInstant()));
    }

    private Instant end(KeySet set) {
        Credential doors = set.keys().doors();
        return doors == null ? now : doors.leaf().getNotAfter().toInstant();
    }

    private KeySet showing(KeySet set, Credential doors, List<X509Certificate> cas) {
        Keys keys = set.keys();
        boolean isShownByAll =
                keys.doors() != null && keys.doors().chain().equals(doors.chain()) && Delivery.isComplete(seen);
        return set.with(new Keys(keys.policy(), keys.peers(), doors, keys.clientCas()))
                .trusting(union(cas, isShownByAll || cas.isEmpty() ? List.of() : set.trusted()));
    }

    /** Of a renewed CA, only the wanted certificate stays. */
    private static List<X509Certificate> union(List<X509Certificate> wanted, List<X509Certificate> former) {
        Stream<X509Certificate> others = former.stream()
                .filter(old -> wanted.stream()
                        .noneMatch(ca -> ca.getPublicKey().equals(old.getPublicKey())
                                && ca.getSubjectX500Principal().equals(old.getSubjectX500Principal())));
        return Stream.concat(wanted.stream(), others).distinct().toList();
    }

    private static @Nullable Credential signer(KeySet set) {
        return set.time(PUBLISHED).isPresent() ? set.formerCa() : set.ca();
    }

    private Optional<String> externalHost() {
        return new ExternalAccess(seen).host();
    }

    private List<String> names(ClusterRef cluster) {
        var names = new ArrayList<String>();
        for (String service : List.of(cluster.clientService(), cluster.nodesService())) {
            String qualified = service + "." + cluster.namespace();
            names.addAll(List.of(service, qualified, qualified + ".svc", qualified + ".svc.cluster.local"));
        }
        names.addAll(List.of(cluster.host("*"), cluster.host("*") + ".cluster.local", "localhost"));
        externalHost().ifPresent(names::add);
        return names;
    }

    private static Instant third(Instant start, Instant end) {
        return start.plus(Duration.between(start, end).dividedBy(3));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
