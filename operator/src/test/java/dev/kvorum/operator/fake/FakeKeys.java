package dev.kvorum.operator.fake;

import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Pem;
import dev.kvorum.keys.Policy;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.node.KeysReport;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.Trust;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys that fake nodes have loaded, by the addresses of their pods. It fails the test as soon as two members could
 * not talk to each other.
 */
public final class FakeKeys {

    /** Nodes of this image know nothing of keys. */
    public static final String WITHOUT_TLS = "kvorum/kv-node:plain";

    private final Map<String, Optional<Loaded>> loaded = new TreeMap<>();
    private final IdentityHashMap<Secret, Loaded> parsed = new IdentityHashMap<>();
    private final Set<String> late = new HashSet<>();
    private final Set<String> behind = new HashSet<>();
    private boolean maySplit;
    private int featureLevel = 7;
    private int plainCalls;

    /** Delivers the Secret, as a kubelet does. A node keeps what it has while there is none. */
    void deliver(String address, Pod pod, Optional<Secret> secret) {
        Container container = pod.getSpec().getContainers().getFirst();
        if (List.of(WITHOUT_TLS, FakeLinks.FIRST_RELEASE, FakeLinks.SECOND_RELEASE)
                        .contains(container.getImage())
                || container.getEnv().stream().noneMatch(each -> each.getName().equals("KV_NODE_KEYS"))) {
            loaded.put(address, Optional.empty());
        } else if (!late.contains(address)) {
            secret.map(version -> parsed.computeIfAbsent(version, _ -> Loaded.of(ClusterSecrets.files(version))))
                    .ifPresent(keys -> loaded.put(address, Optional.of(keys)));
        }
    }

    void requireLinked(List<String> members) {
        for (String one : members) {
            Optional<X509Certificate> used = at(one).flatMap(keys -> keys.certificate(keys.policy.use()));
            for (String other : members) {
                boolean isAccepted = at(other).map(keys -> keys.accepts(used)).orElseGet(used::isEmpty);
                if (!isAccepted && !maySplit) {
                    throw new AssertionError(other + " refuses the peer key of " + one);
                }
            }
        }
    }

    /** Refuses a call as the operator's client or the node would. */
    void connect(NodeAdmin.Door door) {
        Optional<Loaded> keys = at(door.host());
        if (keys.isEmpty() || door.trust().equals(Trust.PLAIN)) {
            if (!door.trust().allowsPlain()) {
                throw new NodeAdminException(NodeAdminException.NO_TLS, 0);
            }
            plainCalls++;
        } else if (!door.trust().pinned().contains(keys.get().shown())) {
            throw new NodeAdminException("shows another certificate", 0);
        }
    }

    @Nullable
    KeysReport report(String address) {
        return at(address)
                .map(keys -> keys.report(behind.contains(address) ? 1 : 0))
                .orElse(null);
    }

    private Optional<Loaded> at(String address) {
        return loaded.getOrDefault(address, Optional.empty());
    }

    /** The kubelet delivers nothing to this node until {@link #catchUp}. */
    public void delay(String address) {
        late.add(address);
    }

    /** The node keeps a link with its former key until {@link #catchUp}. */
    public void keepLink(String address) {
        behind.add(address);
    }

    public void catchUp() {
        late.clear();
        behind.clear();
    }

    public void allowSplit() {
        maySplit = true;
    }

    public void raiseFeatureLevel() {
        featureLevel = 8;
    }

    public void raiseFeatureLevel(int level) {
        featureLevel = level;
    }

    int featureLevel() {
        return featureLevel;
    }

    /** How often the token has travelled in plain. */
    public int plainCalls() {
        return plainCalls;
    }

    private record Loaded(
            String hash, @Nullable String backupHash, Policy policy, SortedMap<Integer, X509Certificate> peers) {

        static Loaded of(Map<String, byte[]> files) {
            Policy policy = Policy.parse(Objects.requireNonNull(files.get("policy.yaml")));
            var peers = new TreeMap<Integer, X509Certificate>();
            policy.accept().stream()
                    .filter(key -> key != Policy.PLAIN)
                    .forEach(key -> peers.put(
                            key,
                            Pem.certificates(Objects.requireNonNull(files.get("peer-" + key + ".crt")))
                                    .getFirst()));
            var backup = new BackupFiles(files);
            return new Loaded(KeyFiles.hash(files), backup.files().isEmpty() ? null : backup.hash(), policy, peers);
        }

        Optional<X509Certificate> certificate(int key) {
            return Optional.ofNullable(peers.get(key));
        }

        boolean accepts(Optional<X509Certificate> used) {
            return policy.accept().stream().map(this::certificate).anyMatch(used::equals);
        }

        X509Certificate shown() {
            return certificate(policy.use())
                    .or(() -> certificate(peers.lastKey()))
                    .orElseThrow();
        }

        KeysReport report(int linksBehind) {
            List<String> accept = policy.accept().stream()
                    .map(key -> key == Policy.PLAIN ? "plain" : key.toString())
                    .toList();
            return new KeysReport(hash, accept, policy.tls().word(), policy.anonymous(), linksBehind, null, backupHash);
        }
    }
}
