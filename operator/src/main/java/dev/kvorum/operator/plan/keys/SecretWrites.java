package dev.kvorum.operator.plan.keys;

import dev.kvorum.crds.spec.Security;
import dev.kvorum.keys.Pem;
import dev.kvorum.operator.desired.AdminSecret;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.observe.ClaimSeen;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.store.Stores;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The writes that store a set of keys. {@code <cluster>-ca} comes first, so that after a crash no node has keys that
 * the operator does not know. {@code <cluster>-admin} follows, so that its readers know a key before a node shows it.
 */
final class SecretWrites {

    private static final Map<Reason, String> NEW_STORES = Map.of(Reason.UPDATED, "the nodes' files for backups");

    private static final Map<Reason, String> LOCKED_OUT = Map.of(
            Reason.CA_REPLACED,
            "the CA was replaced without an overlap; applications must reload ca.crt from their Secret");

    private final Observed seen;
    private final ClusterRef cluster;
    private final KeySet next;
    private final Stores stores;

    SecretWrites(Observed seen, KeySet next) {
        this.seen = seen;
        this.cluster = seen.cluster();
        this.next = next;
        this.stores = new Stores(seen);
    }

    List<Action> actions() {
        Map<Reason, String> changes = seen.keys().stored().map(this::changes).orElse(Map.of());
        Map<String, String> admin =
                seen.secret(cluster.adminSecret()).map(Secret::getData).orElse(Map.of());
        var actions = new ArrayList<Action>();
        write(cluster.caSecret(), ClusterSecrets.encoded(next.all()), changes).ifPresent(actions::add);
        boolean isRepair = actions.isEmpty();
        Function<String, Map<Reason, String>> news =
                name -> isRepair ? Map.of(Reason.REPAIRED, "Secret " + name + " (data)") : Map.of();
        write(cluster.adminSecret(), AdminSecret.content(admin, next), news.apply(cluster.adminSecret()))
                .ifPresent(actions::add);
        write(
                        cluster.keysSecret(),
                        mounted(),
                        locksClientsOut()
                                ? LOCKED_OUT
                                : stores.areStored() ? news.apply(cluster.keysSecret()) : NEW_STORES)
                .ifPresent(write -> {
                    actions.add(write);
                    actions.addAll(touches());
                });
        return actions;
    }

    private Map<String, String> mounted() {
        SortedMap<String, byte[]> files = next.mounted();
        files.putAll(stores.files());
        return ClusterSecrets.encoded(files);
    }

    private Optional<Action> write(String name, Map<String, String> content, Map<Reason, String> changes) {
        Optional<Secret> live = seen.secret(name);
        Secret wanted =
                ClusterSecrets.desired(cluster, name, seen.spec().storage().whenDeleted());
        if (live.isEmpty()) {
            wanted.setData(content);
            var news = new TreeMap<>(changes);
            news.keySet().removeAll(List.of(Reason.REPAIRED, Reason.UPDATED));
            return Optional.of(new Action.CreateSecret(wanted, news));
        }
        if (wanted.getMetadata().getOwnerReferences().isEmpty()
                && !live.get().getMetadata().getOwnerReferences().isEmpty()) {
            return Optional.of(new Action.ChangeSecret(
                    ClusterSecrets.releasing(ClusterSecrets.patch(live.get(), content)), changes));
        }
        return live.filter(secret -> !secret.getData().equals(content))
                .map(secret -> new Action.ChangeSecret(ClusterSecrets.patch(secret, content), changes));
    }

    /** Whether the {@code ca.crt} that applications have got so far refuses the next certificate. */
    private boolean locksClientsOut() {
        Optional<SortedMap<String, byte[]>> files =
                seen.secret(cluster.keysSecret()).map(ClusterSecrets::files);
        byte[] bundle = Pem.text(next.trusted()).getBytes(StandardCharsets.UTF_8);
        // Reading the keys costs more than all the rest of a reconcile.
        if (files.filter(live -> Arrays.equals(live.getOrDefault(ClusterSecrets.CA_BUNDLE, new byte[0]), bundle))
                .isPresent()) {
            return false;
        }
        Optional<KeySet> published = files.flatMap(KeySet::read).or(seen.keys()::stored);
        if (published.isEmpty()) {
            return seen.claims().stream().anyMatch(ClaimSeen::isSecured)
                    && Security.of(seen.spec()).certificateSecret() == null;
        }
        List<X509Certificate> known = published.get().trusted();
        return !known.equals(next.trusted())
                && Objects.requireNonNull(next.keys().doors()).chain().stream()
                        .noneMatch(link -> known.stream().anyMatch(ca -> UserSecrets.vouches(ca, link)));
    }

    private List<Action> touches() {
        String hash = next.hash() + (stores.files().isEmpty() ? "" : "-" + stores.hash());
        return seen.pods().stream()
                .filter(pod -> !pod.terminating()
                        && seen.zoneSettings(pod.place().zone())
                                .filter(ZoneSettings::mountsKeys)
                                .isPresent())
                .<Action>map(pod -> new Action.Touch(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(cluster.namespace())
                        .withName(pod.name())
                        .withUid(pod.uid())
                        .addToAnnotations(ClusterRef.KEYS_HASH, hash)
                        .endMetadata()
                        .build()))
                .toList();
    }

    private Map<Reason, String> changes(KeySet former) {
        var changes = new EnumMap<Reason, String>(Reason.class);
        if (!PeerKeys.describe(former).equals(PeerKeys.describe(next))) {
            changes.put(Reason.PEER_KEY_CHANGED, PeerKeys.describe(next));
        }
        X509Certificate shown = Objects.requireNonNull(next.keys().doors()).leaf();
        if (former.keys().doors() == null || !former.keys().doors().leaf().equals(shown)) {
            changes.put(
                    Reason.CERTIFICATE_CHANGED,
                    "the new server certificate expires at "
                            + shown.getNotAfter().toInstant());
        }
        if (!Set.copyOf(former.trusted()).equals(Set.copyOf(next.trusted()))) {
            changes.put(
                    Reason.CA_CHANGED,
                    "CAs in ca.crt of Secret " + cluster.keysSecret() + ": "
                            + next.trusted().size());
        }
        if (!doors(former).equals(doors(next))
                || !former.keys().clientCas().equals(next.keys().clientCas())) {
            changes.put(Reason.DOORS_CHANGED, doors(next));
        }
        return changes;
    }

    private static String doors(KeySet set) {
        return "tls: " + set.policy().tls().word() + ", anonymous: "
                + set.policy().anonymous() + ", CAs for clients: "
                + set.keys().clientCas().size();
    }
}
