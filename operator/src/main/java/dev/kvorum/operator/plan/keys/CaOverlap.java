package dev.kvorum.operator.plan.keys;

import dev.kvorum.keys.Credential;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.desired.Stamp;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Notes since when each CA is in {@code ca.crt}. Applications read that file at their start, so a certificate is served
 * only once its CA has been there for the whole overlap. A CA without a note has.
 */
record CaOverlap(Duration overlap, Instant now) {

    private static final String SINCE = "ca-since-";

    /**
     * Until when the present certificate stays in place of this chain; empty if clients accept the chain by now. The
     * present one may be beyond renewal, so it stays for at most a third of its remaining life.
     *
     * @param cas that are to be published for the chain; none if clients know them anyway
     */
    Optional<Instant> end(KeySet set, List<X509Certificate> chain, List<X509Certificate> cas) {
        Credential present = Objects.requireNonNull(set.keys().doors());
        if ((cas.isEmpty() && set.trusted().isEmpty())
                || cas.stream().anyMatch(ca -> vouches(ca, chain) && vouches(ca, present.chain()))) {
            return Optional.empty();
        }
        Instant since = set.trusted().stream()
                .filter(ca -> vouches(ca, chain))
                .map(ca -> set.time(note(ca)).orElse(Instant.EPOCH))
                .min(Comparator.naturalOrder())
                .orElse(now);
        Duration third = Duration.between(since, present.leaf().getNotAfter().toInstant())
                .dividedBy(3);
        return Optional.of(since.plus(third.compareTo(overlap) < 0 ? third : overlap))
                .filter(now::isBefore);
    }

    boolean isRecent(KeySet set, X509Certificate ca) {
        return set.time(note(ca)).isPresent();
    }

    /** Gives the next set the notes of its CAs that are still recent, and are not needed for its certificate. */
    KeySet noted(KeySet former, KeySet next) {
        KeySet noted = next;
        for (String name : next.notes().keySet()) {
            noted = name.startsWith(SINCE) ? noted.forgetting(name) : noted;
        }
        Credential shown = next.keys().doors();
        if (former.keys().doors() == null || shown == null) {
            return noted;
        }
        List<String> known = former.trusted().stream().map(CaOverlap::note).toList();
        for (X509Certificate ca : next.trusted()) {
            Instant since = known.contains(note(ca)) ? former.time(note(ca)).orElse(Instant.EPOCH) : now;
            if (now.isBefore(since.plus(overlap)) && !vouches(ca, shown.chain())) {
                noted = noted.noting(note(ca), since);
            }
        }
        return noted;
    }

    private static boolean vouches(X509Certificate ca, List<X509Certificate> chain) {
        return chain.stream().anyMatch(link -> UserSecrets.vouches(ca, link));
    }

    /** By the key, which a renewed CA keeps. */
    private static String note(X509Certificate ca) {
        return SINCE
                + Stamp.hash(
                        Base64.getEncoder().encodeToString(ca.getPublicKey().getEncoded()));
    }
}
