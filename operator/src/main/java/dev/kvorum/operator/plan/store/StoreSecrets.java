package dev.kvorum.operator.plan.store;

import dev.kvorum.crds.backup.Backup;
import dev.kvorum.crds.backup.Continuous;
import dev.kvorum.crds.backup.Store;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.Pem;
import dev.kvorum.keys.backup.AccessKey;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.keys.backup.BackupSettings;
import dev.kvorum.keys.backup.EncryptionKey;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.desired.store.StoreVolume;
import dev.kvorum.operator.observe.KeysSeen.Supplied;
import dev.kvorum.operator.observe.Observed;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Fills a store of the spec with what its Secrets hold. Throws {@link InvalidKeys} if one is missing or bad. */
record StoreSecrets(Observed seen) {

    /** All that is copied must fit into one Secret beside the keys, or their next change could not be written. */
    private static final int MAX_CA_BYTES = 300 << 10;

    private static final int MAX_TEXT_BYTES = 16 << 10;
    private static final int MAX_KEYS = 256;

    BackupFiles files(Backup backup) {
        BackupFiles files = BackupFiles.of(settings(backup), null);
        Continuous log = backup.continuous();
        return log == null
                ? files
                : files.continuous(millis(log.interval()), log.keep() == null ? null : millis(log.keep()));
    }

    private BackupSettings settings(Backup backup) {
        var rate = new Quantity(String.valueOf(backup.bytesPerSecondPerNode().getValue()));
        return new BackupSettings(
                settings(backup.store()),
                millis(backup.fullEvery()),
                millis(backup.keep()),
                rate.getNumericalAmount().longValue());
    }

    StoreSettings settings(Store store) {
        String name = seen.cluster().namespace() + "/" + seen.cluster().name();
        return new StoreSettings(
                store.s3() == null ? directory(Objects.requireNonNull(store.claimName())) : bucket(store.s3()),
                Objects.requireNonNullElse(store.prefix(), name),
                store.encryptionSecret() == null ? new TreeMap<>() : read(store.encryptionSecret(), StoreSecrets::keys),
                name);
    }

    private static long millis(String span) {
        return Duration.parse((span.endsWith("d") ? "P" : "PT") + span).toMillis();
    }

    private static Place directory(String claim) {
        return new Place.Directory("$" + new StoreVolume(claim).variable().getName());
    }

    private Place bucket(Store.S3 s3) {
        return new Place.S3(
                s3.bucket(),
                s3.region(),
                s3.endpoint(),
                s3.pathStyle(),
                s3.workloadIdentity()
                        ? null
                        : read(Objects.requireNonNull(s3.credentialsSecret()), StoreSecrets::accessKey),
                s3.caSecret() == null ? List.of() : read(s3.caSecret(), StoreSecrets::cas));
    }

    private <T> T read(String secret, Function<Map<String, byte[]>, T> reading) {
        try {
            return switch (seen.keys().supplied().getOrDefault(secret, new Supplied.Unread("the spec is invalid"))) {
                case Supplied.Read(Map<String, byte[]> files) -> reading.apply(files);
                case Supplied.Unread(String why) -> throw new InvalidKeys(why);
            };
        } catch (InvalidKeys e) {
            throw new InvalidKeys("Secret " + secret + ": " + e.getMessage());
        }
    }

    private static List<X509Certificate> cas(Map<String, byte[]> files) {
        return Pem.certificates(file(files, ClusterSecrets.CA_BUNDLE, MAX_CA_BYTES));
    }

    private static AccessKey accessKey(Map<String, byte[]> files) {
        return new AccessKey(
                text(files, "AWS_ACCESS_KEY_ID"),
                text(files, "AWS_SECRET_ACCESS_KEY"),
                files.containsKey("AWS_SESSION_TOKEN") ? text(files, "AWS_SESSION_TOKEN") : null);
    }

    private static SortedMap<String, EncryptionKey> keys(Map<String, byte[]> files) {
        if (!files.containsKey(StoreSettings.CURRENT)) {
            throw new InvalidKeys("it has no key " + StoreSettings.CURRENT);
        }
        if (files.size() > MAX_KEYS || files.keySet().stream().anyMatch(name -> name.length() > 63)) {
            throw new InvalidKeys("it may have " + MAX_KEYS + " keys, with names of up to 63 characters");
        }
        var keys = new TreeMap<String, EncryptionKey>();
        files.forEach((name, bytes) -> keys.put(name, EncryptionKey.read(name, bytes)));
        return keys;
    }

    private static String text(Map<String, byte[]> files, String name) {
        return new String(file(files, name, MAX_TEXT_BYTES), StandardCharsets.UTF_8);
    }

    private static byte[] file(Map<String, byte[]> files, String name, int mostBytes) {
        byte[] content = files.get(name);
        if (content == null) {
            throw new InvalidKeys("it has no key " + name);
        }
        if (content.length > mostBytes) {
            throw new InvalidKeys(name + " has more than " + mostBytes + " bytes");
        }
        return content;
    }
}
