package dev.kvorum.operator.fake;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Decides which fake nodes can replicate with each other. Nodes are named by the addresses of their pods. */
public final class FakeLinks {

    /** Nodes of this image replicate only with each other. They report neither that, nor whether they are steady. */
    public static final String FIRST_RELEASE = "kvorum/kv-node:first";

    /** Nodes of this image do not report missing links, and are ready without them. */
    public static final String SECOND_RELEASE = "kvorum/kv-node:second";

    /** Nodes of this image replicate with nobody, as if a network policy closed their peer port. */
    public static final String CLOSED = "kvorum/kv-node:closed";

    private final Map<String, String> images = new TreeMap<>();
    private final Set<Set<String>> cuts = new HashSet<>();
    private final Set<String> hidden = new HashSet<>();

    /** Cuts only the operator off from this node, which goes on serving clients and peers. */
    public void hide(String address) {
        hidden.add(address);
    }

    public boolean isHidden(String address) {
        return hidden.contains(address);
    }

    void runs(String address, String image) {
        images.put(address, image);
    }

    public void cut(String one, String other) {
        cuts.add(new HashSet<>(Set.of(one, other)));
    }

    boolean isFirstRelease(String address) {
        return has(address, FIRST_RELEASE);
    }

    /** Whether the one node says that it has no link to the other. */
    boolean misses(String one, String other) {
        if (one.equals(other) || isFirstRelease(one) || has(one, SECOND_RELEASE)) {
            return false;
        }
        return isFirstRelease(other) || has(one, CLOSED) || has(other, CLOSED) || cuts.contains(Set.of(one, other));
    }

    /** Whether the node fails its readiness probe, because it misses most nodes. */
    boolean isIsolated(String address) {
        return 2
                        * images.keySet().stream()
                                .filter(other -> misses(address, other))
                                .count()
                > images.size();
    }

    private boolean has(String address, String image) {
        return image.equals(images.get(address));
    }
}
