package dev.kvorum.backup;

import dev.kvorum.backup.store.BackupStore;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.keys.backup.EncryptionKey;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.storage.transfer.Scratch;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Moves pieces and hash lists between the node's disk and the store, with their encryption and checksums. */
final class Carrier {

    static final int BUFFER_BYTES = 64 << 10;

    final BackupStore store;

    /** That of the current key; empty without one. */
    final String keyId;

    private final Map<String, Encryption> keys = new HashMap<>();

    /** The name and fingerprint of each key. */
    private final Set<String> descriptions = new TreeSet<>();

    Carrier(BackupStore store, Map<String, EncryptionKey> named) {
        this.store = store;
        named.forEach((name, secret) -> {
            var key = new Encryption(secret);
            keys.put(key.id(), key);
            descriptions.add(name + " (" + key.id() + ")");
        });
        this.keyId = keyId(named);
    }

    static String keyId(Map<String, EncryptionKey> named) {
        EncryptionKey current = named.get(StoreSettings.CURRENT);
        return current == null ? "" : new Encryption(current).id();
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    static InputStream reading(Path file) throws IOException {
        return new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
    }

    static OutputStream writing(Path file) throws IOException {
        return new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES);
    }

    void put(String name, byte[] content) {
        try {
            put(name, content.length, sha256().digest(content), () -> new ByteArrayInputStream(content));
        } catch (IOException e) {
            throw new IllegalStateException("an array can be read", e);
        }
    }

    /**
     * A store with a retention lock refuses to replace a file. After a lost answer, the SDK or the caller writes the
     * same name again, so a refused file counts as written if the store has that content.
     */
    private void put(String name, long sizeBytes, byte[] sha256, BackupStore.Body body) throws IOException {
        try {
            store.put(name, sizeBytes, body);
        } catch (BackupFailure failure) {
            if (failure.code().mayPass() || !holds(name, sha256)) {
                throw failure;
            }
        }
    }

    private boolean holds(String name, byte[] sha256) {
        MessageDigest digest = sha256();
        try (InputStream in = store.get(name).orElseThrow(() -> BackupFailure.missing(name))) {
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return MessageDigest.isEqual(digest.digest(), sha256);
        } catch (BackupFailure | IOException theRefusalSaysMore) {
            return false;
        }
    }

    /** Deletes the local file. */
    StoredFile upload(String name, Path plain, SlotRange slots, Scratch scratch) throws IOException {
        Encryption key = keys.get(keyId);
        Path sent = key == null ? plain : scratch.newFile(Files.size(plain));
        MessageDigest digest = sha256();
        try (InputStream in = reading(plain);
                var out =
                        new DigestOutputStream(key == null ? OutputStream.nullOutputStream() : writing(sent), digest)) {
            if (key == null) {
                in.transferTo(out);
            } else {
                key.encrypt(name, in, out);
            }
        }
        byte[] sha256 = digest.digest();
        var stored = new StoredFile(slots, Files.size(sent), HexFormat.of().formatHex(sha256));
        put(name, stored.sizeBytes(), sha256, () -> Files.newInputStream(sent));
        Files.delete(sent);
        Files.deleteIfExists(plain);
        return stored;
    }

    void requireKey(ListedFile file) {
        if (!file.keyId().isEmpty() && !keys.containsKey(file.keyId())) {
            String given =
                    keys.isEmpty() ? "the node has no key" : "the node has only " + String.join(", ", descriptions);
            throw new BackupFailure(
                    BackupFailure.Code.WRONG_KEY,
                    file.name() + " needs the encryption key with the fingerprint " + file.keyId()
                            + "; add the key that was current when the file was written, under any name; " + given);
        }
    }

    void download(ListedFile file, Path plain, Meter meter) throws IOException {
        requireKey(file);
        Encryption key = keys.get(file.keyId());
        MessageDigest digest = sha256();
        try (var in = new DigestInputStream(
                        store.get(file.name()).orElseThrow(() -> BackupFailure.missing(file.name())), digest);
                OutputStream out = new BufferedOutputStream(new Bounded(plain, file, meter), BUFFER_BYTES)) {
            if (key == null) {
                in.transferTo(out);
            } else {
                key.decrypt(file.name(), in, out);
            }
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(file.stored().sha256())) {
            throw BackupFailure.damaged(file.name(), "its SHA-256 is not that of the manifest");
        }
    }

    /** Ends a download that is cancelled, or would fill the disk. */
    private static final class Bounded extends FilterOutputStream {

        private final ListedFile file;
        private final Meter meter;
        private long writtenBytes;

        Bounded(Path to, ListedFile file, Meter meter) throws IOException {
            super(Files.newOutputStream(to));
            this.file = file;
            this.meter = meter;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            writtenBytes += length;
            if (writtenBytes > file.stored().sizeBytes()) {
                throw BackupFailure.damaged(file.name(), "it is longer than the manifest says");
            }
            meter.tell();
            out.write(bytes, offset, length);
        }
    }
}
