package dev.kvorum.server.keyring;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Policy;
import io.netty.handler.ssl.SslContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One state of the keys directory, ready for use. Immutable. */
public final class LoadedKeys {

    static final LoadedKeys NONE = new LoadedKeys("", new Keys(Policy.OPEN, new TreeMap<>(), null, List.of()));

    private final String hash;
    private final Keys keys;
    private final Map<Integer, PeerKey> peers = new TreeMap<>();
    private final Map<DoorKind, SslContext> doors = new EnumMap<>(DoorKind.class);

    private LoadedKeys(String hash, Keys keys) {
        this.hash = hash;
        this.keys = keys;
    }

    /** Blocks, and throws {@link InvalidKeys} if TLS does not work with one of the keys. */
    static LoadedKeys of(String hash, Keys keys, TlsContexts contexts) {
        var loaded = new LoadedKeys(hash, keys);
        try {
            loaded.addDoors(contexts);
            loaded.addPeers(contexts);
            return loaded;
        } catch (SSLException unfit) {
            throw new InvalidKeys("the certificates cannot be used for TLS: " + unfit.getMessage());
        }
    }

    private void addDoors(TlsContexts contexts) throws SSLException {
        Credential shown = keys.doors();
        if (shown != null) {
            TlsContexts fit = contexts.trusting(keys.clientCas()).fitFor("tls.crt", shown);
            for (DoorKind kind : DoorKind.values()) {
                if (kind != DoorKind.ADMIN || keys.peers().isEmpty()) {
                    doors.put(kind, fit.door(kind, shown, keys.clientCas()));
                }
            }
        }
    }

    private void addPeers(TlsContexts contexts) throws SSLException {
        for (Map.Entry<Integer, Credential> peer : keys.peers().entrySet()) {
            int number = peer.getKey();
            TlsContexts fit = contexts.fitFor("peer-" + number + ".crt", peer.getValue());
            peers.put(number, new PeerKey(number, peer.getValue(), fit));
            if (number == shownNumber()) {
                doors.put(
                        DoorKind.ADMIN,
                        fit.trusting(keys.clientCas()).door(DoorKind.ADMIN, peer.getValue(), keys.clientCas()));
            }
        }
    }

    private int shownNumber() {
        return policy().use() == Policy.PLAIN ? policy().accept().getLast() : policy().use();
    }

    public String hash() {
        return hash;
    }

    public Policy policy() {
        return keys.policy();
    }

    /** Null if there is no certificate for this door. */
    public @Nullable SslContext door(DoorKind kind) {
        return doors.get(kind);
    }

    /** When the doors' certificate ends, or that of an issuer if it ends sooner. */
    public Optional<Instant> certificateEnd() {
        return Optional.ofNullable(keys.doors()).stream()
                .flatMap(shown -> shown.chain().stream())
                .map(link -> link.getNotAfter().toInstant())
                .min(Comparator.naturalOrder());
    }

    Keys keys() {
        return keys;
    }

    /** The key with which this node dials and signs; null for plain. */
    public @Nullable PeerKey used() {
        return peers.get(policy().use());
    }

    public String usedName() {
        PeerKey used = used();
        return used == null ? PeerKey.PLAIN : used.name();
    }

    public boolean hasPeerKey() {
        return !peers.isEmpty();
    }

    /** The accepted key of this name, or else the one that the admin door shows. Requires {@link #hasPeerKey}. */
    public PeerKey askedFor(@Nullable String name) {
        return named(name).orElseGet(() -> Objects.requireNonNull(peers.get(shownNumber())));
    }

    public boolean accepts(String name) {
        return name.equals(PeerKey.PLAIN)
                ? policy().accept().contains(Policy.PLAIN)
                : named(name).isPresent();
    }

    private Optional<PeerKey> named(@Nullable String name) {
        return peers.values().stream().filter(key -> key.name().equals(name)).findFirst();
    }

    /** The datagram for a packet of gossip. */
    public byte[] signed(byte[] packet) {
        PeerKey used = used();
        return used == null ? packet : used.signed(packet);
    }

    /** The packet in a datagram; empty if the policy does not accept its signature, or the lack of one. */
    public Optional<byte[]> verified(byte[] datagram) {
        if (datagram.length == 0 || datagram[0] != PeerKey.SIGNED) {
            return accepts(PeerKey.PLAIN) ? Optional.of(datagram) : Optional.empty();
        }
        return peers.values().stream()
                .flatMap(key -> key.verified(datagram).stream())
                .findFirst();
    }
}
