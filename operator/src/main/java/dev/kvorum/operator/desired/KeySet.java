package dev.kvorum.operator.desired;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Pem;
import dev.kvorum.keys.Policy;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All keys and certificates of one cluster: the content of the Secret {@code <cluster>-ca}. They are in one Secret so
 * that one write changes them together. What nodes mount is a copy of a part, and is restored from here.
 *
 * @param ca the operator's newest CA; null before it is made, and if it was lost
 * @param formerCa the CA that goes on signing while clients learn to trust {@code ca}
 * @param trusted the CAs that clients must trust
 * @param notes when keys were made, and which annotations have been answered
 */
public record KeySet(
        Keys keys,
        @Nullable Credential ca,
        @Nullable Credential formerCa,
        List<X509Certificate> trusted,
        Map<String, String> notes) {

    private static final String CA = "signer";
    private static final String FORMER_CA = "former-signer";
    private static final String NOTE = "note.";

    public KeySet {
        trusted = List.copyOf(trusted);
        notes = Map.copyOf(notes);
    }

    /** Reads {@link #all} or {@link #mounted}. Empty if the files are damaged, for example by an edit. */
    public static Optional<KeySet> read(Map<String, byte[]> files) {
        Map<String, String> notes = files.entrySet().stream()
                .filter(file -> file.getKey().startsWith(NOTE))
                .collect(Collectors.toMap(
                        file -> file.getKey().substring(NOTE.length()),
                        file -> new String(file.getValue(), StandardCharsets.UTF_8)));
        try {
            byte[] bundle = files.get(ClusterSecrets.CA_BUNDLE);
            List<X509Certificate> trusted = bundle == null ? List.of() : Pem.certificates(bundle);
            return Optional.of(
                            new KeySet(Keys.read(files), signer(files, CA), signer(files, FORMER_CA), trusted, notes))
                    .filter(set -> !set.keys.peers().isEmpty());
        } catch (InvalidKeys e) {
            return Optional.empty();
        }
    }

    private static @Nullable Credential signer(Map<String, byte[]> files, String name) {
        byte[] certificate = files.get(name + ".crt");
        byte[] key = files.get(name + ".key");
        return certificate == null || key == null ? null : Credential.read(certificate, key);
    }

    /** The content of the Secret {@code <cluster>-keys}, which has no key of a CA. */
    public SortedMap<String, byte[]> mounted() {
        var files = new TreeMap<>(keys.files());
        if (!trusted.isEmpty()) {
            files.put(ClusterSecrets.CA_BUNDLE, bytes(Pem.text(trusted)));
        }
        return files;
    }

    /** The content of the Secret {@code <cluster>-ca}. */
    public SortedMap<String, byte[]> all() {
        SortedMap<String, byte[]> files = mounted();
        put(files, CA, ca);
        put(files, FORMER_CA, formerCa);
        notes.forEach((name, text) -> files.put(NOTE + name, bytes(text)));
        return files;
    }

    private static void put(Map<String, byte[]> files, String name, @Nullable Credential signer) {
        if (signer != null) {
            files.put(name + ".crt", bytes(signer.chainPem()));
            files.put(name + ".key", bytes(signer.keyPem()));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** What a node reports once it has loaded these keys. */
    public String hash() {
        return KeyFiles.hash(mounted());
    }

    public Policy policy() {
        return keys.policy();
    }

    /** The certificates of which the admin door of a node shows one. */
    public List<X509Certificate> peerCertificates() {
        return keys.peers().values().stream().map(Credential::leaf).toList();
    }

    public Optional<Instant> time(String note) {
        return Optional.ofNullable(notes.get(note))
                .filter(text -> text.matches("[0-9]{1,12}"))
                .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)));
    }

    public KeySet noting(String note, Instant time) {
        return noting(note, Long.toString(time.getEpochSecond()));
    }

    public KeySet noting(String note, String text) {
        var changed = new TreeMap<>(notes);
        changed.put(note, text);
        return new KeySet(keys, ca, formerCa, trusted, changed);
    }

    public KeySet forgetting(String note) {
        var changed = new TreeMap<>(notes);
        changed.remove(note);
        return new KeySet(keys, ca, formerCa, trusted, changed);
    }

    public KeySet with(Keys changed) {
        return new KeySet(changed, ca, formerCa, trusted, notes);
    }

    public KeySet withCas(Credential newest, @Nullable Credential former) {
        return new KeySet(keys, newest, former, trusted, notes);
    }

    public KeySet trusting(List<X509Certificate> cas) {
        return new KeySet(keys, ca, formerCa, cas, notes);
    }

    @Override
    public String toString() {
        return "keys with " + policy();
    }
}
