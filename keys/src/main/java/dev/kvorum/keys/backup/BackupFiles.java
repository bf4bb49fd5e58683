package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Pem;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The backup files of a keys directory. They are hashed and parsed apart from the TLS files, and those of the backup
 * store apart from those of the restore store, so that a mistake in one leaves the others in force. Immutable.
 */
public final class BackupFiles {

    private static final String BACKUP = "backup";
    private static final String RESTORE = "restore";
    private static final String SETTINGS = ".yaml";
    private static final String ID = "-access-key-id";
    private static final String SECRET = "-secret-access-key";
    private static final String TOKEN = "-session-token";
    private static final String CAS = "-ca.crt";
    private static final String KEY = "-key-";
    private static final Pattern USED = Pattern.compile(
            "(backup|restore)(\\.yaml|-access-key-id|-secret-access-key|-session-token|-ca\\.crt|-key-[\\w.-]+)");

    public static final BackupFiles NONE = new BackupFiles(Map.of());

    private final SortedMap<String, byte[]> files;

    /** Picks the backup files from these. */
    public BackupFiles(Map<String, byte[]> all) {
        files = new TreeMap<>(all);
        files.keySet().removeIf(USED.asMatchPredicate().negate());
    }

    /** Blocks, and throws {@link InvalidKeys} if a file cannot be read. */
    public static BackupFiles read(Path directory) {
        return new BackupFiles(KeyFiles.read(directory, USED));
    }

    /** The files for these settings. */
    public static BackupFiles of(@Nullable BackupSettings backup, @Nullable StoreSettings restore) {
        var written = new BackupFiles(Map.of());
        if (backup != null) {
            Fields fields = written.put(BACKUP, backup.store())
                    .put("fullEvery", backup.fullEveryMs() + "ms")
                    .put("keep", backup.keepMs() == BackupSettings.FOR_EVER_MS ? null : backup.keepMs() + "ms")
                    .put("bytesPerSecondPerNode", backup.bytesPerSecond());
            written.files.put(BACKUP + SETTINGS, fields.file());
        }
        if (restore != null) {
            written.files.put(RESTORE + SETTINGS, written.put(RESTORE, restore).file());
        }
        return written;
    }

    /** These files with the change log switched on. Without {@code keepMs}, it is kept as long as the backups. */
    public BackupFiles continuous(long intervalMs, @Nullable Long keepMs) {
        var more = new BackupFiles(files);
        more.files.computeIfPresent(
                BACKUP + SETTINGS,
                (name, file) -> Fields.parse(file)
                        .put("continuous", true)
                        .put("continuousInterval", intervalMs + "ms")
                        .put("continuousKeep", keepMs == null ? null : keepMs + "ms")
                        .file());
        return more;
    }

    public SortedMap<String, byte[]> files() {
        return Collections.unmodifiableSortedMap(files);
    }

    /** What a node reports once it has read these files: 16 hexadecimal digits. */
    public String hash() {
        return KeyFiles.hash(files, USED);
    }

    /** Empty if backups are not set up. Throws {@link InvalidKeys}. */
    public Optional<BackupSettings> backup() {
        return parsed(
                BACKUP,
                fields -> new BackupSettings(
                        store(BACKUP, fields),
                        fields.millis("fullEvery", BackupSettings.USUAL_FULL_EVERY_MS),
                        fields.millis("keep", BackupSettings.FOR_EVER_MS),
                        fields.bytes("bytesPerSecondPerNode", BackupSettings.USUAL_BYTES_PER_SECOND)));
    }

    /** Empty without continuous backup. Throws {@link InvalidKeys}, which leaves the backups in force. */
    public Optional<ContinuousSettings> continuousSettings() {
        return parsed(BACKUP, BackupFiles::continuousOf).flatMap(Function.identity());
    }

    private static Optional<ContinuousSettings> continuousOf(Fields fields) {
        if (!fields.isTrue("continuous")) {
            return Optional.empty();
        }
        return Optional.of(new ContinuousSettings(
                fields.millis("continuousInterval", ContinuousSettings.USUAL_INTERVAL_MS),
                fields.millis("continuousKeep", BackupSettings.FOR_EVER_MS)));
    }

    /** The store from which a cluster is founded; by default that of backups. Throws {@link InvalidKeys}. */
    public Optional<StoreSettings> restore() {
        return parsed(RESTORE, fields -> store(RESTORE, fields)).or(() -> backup().map(BackupSettings::store));
    }

    private <T> Optional<T> parsed(String use, Function<Fields, T> reading) {
        try {
            return Optional.ofNullable(files.get(use + SETTINGS))
                    .map(Fields::parse)
                    .map(reading);
        } catch (InvalidKeys invalid) {
            throw new InvalidKeys(use + SETTINGS + ": " + invalid.getMessage());
        }
    }

    private StoreSettings store(String use, Fields fields) {
        Optional<String> directory = fields.text("directory");
        if (directory.isPresent() == fields.text("bucket").isPresent()) {
            throw new InvalidKeys("it needs either directory or bucket");
        }
        var keys = new TreeMap<String, EncryptionKey>();
        files.forEach((name, content) -> {
            if (name.startsWith(use + KEY)) {
                keys.put(name.substring((use + KEY).length()), EncryptionKey.read(name, content));
            }
        });
        Place place = directory.isPresent() ? new Place.Directory(directory.get()) : s3(use, fields);
        return new StoreSettings(
                place,
                fields.text("prefix").orElse(""),
                keys,
                fields.text("clusterName").orElse(""));
    }

    private Place s3(String use, Fields fields) {
        return new Place.S3(
                fields.text("bucket").orElseThrow(),
                fields.text("region").orElse("us-east-1"),
                fields.text("endpoint").orElse(null),
                fields.isTrue("pathStyle"),
                fields.isTrue("workloadIdentity")
                        ? null
                        : new AccessKey(
                                needed(use + ID),
                                needed(use + SECRET),
                                text(use + TOKEN).orElse(null)),
                certificates(use + CAS));
    }

    private List<X509Certificate> certificates(String name) {
        try {
            return Optional.ofNullable(files.get(name)).map(Pem::certificates).orElse(List.of());
        } catch (InvalidKeys invalid) {
            throw new InvalidKeys(name + ": " + invalid.getMessage());
        }
    }

    private String needed(String name) {
        return text(name).orElseThrow(() -> new InvalidKeys("the file " + name + " is missing"));
    }

    private Optional<String> text(String name) {
        return Optional.ofNullable(files.get(name)).map(content -> new String(content, StandardCharsets.UTF_8));
    }

    private Fields put(String use, StoreSettings store) {
        store.keys()
                .forEach((name, key) -> putText(use + KEY + name, HexFormat.of().formatHex(key.bytes())));
        Fields fields = switch (store.place()) {
            case Place.Directory(String path) -> new Fields().put("directory", path);
            case Place.S3 s3 -> putS3(use, s3);
        };
        return fields.put("prefix", store.prefix())
                .put("clusterName", store.clusterName().isEmpty() ? null : store.clusterName());
    }

    private Fields putS3(String use, Place.S3 s3) {
        AccessKey credentials = s3.credentials();
        if (credentials != null) {
            putText(use + ID, credentials.id());
            putText(use + SECRET, credentials.secret());
            putText(use + TOKEN, credentials.sessionToken());
        }
        putText(use + CAS, s3.cas().isEmpty() ? null : Pem.text(s3.cas()));
        return new Fields()
                .put("bucket", s3.bucket())
                .put("region", s3.region())
                .put("endpoint", s3.endpoint())
                .put("pathStyle", s3.pathStyle())
                .put("workloadIdentity", credentials == null);
    }

    private void putText(String name, @Nullable String text) {
        if (text != null) {
            files.put(name, text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
