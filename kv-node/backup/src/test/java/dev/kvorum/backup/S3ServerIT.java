package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.backup.store.BackupStore;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.backup.AccessKey;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.testkit.Minio;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups in a real S3 server with TLS, on loopback. Skipped without {@code minio} on the path. */
class S3ServerIT {

    private static final String PREFIX = "prod/a b+c";

    @TempDir
    static Path directory;

    @SuppressWarnings("NullAway.Init") // made by start()
    private static Credential trusted;

    private static @Nullable Minio s3;
    private static String endpoint = "";

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Minio.isInstalled(), "minio is not installed");
        trusted = Issuer.ca("test", Instant.now());
        Credential server = Issuer.signed(trusted, List.of("127.0.0.1"), Instant.now(), Duration.ofDays(1));
        Path certs = Files.createDirectories(directory.resolve("s3/certs"));
        Files.writeString(certs.resolve("public.crt"), server.chainPem());
        Files.writeString(certs.resolve("private.key"), server.keyPem());
        s3 = new Minio(directory.resolve("s3"), InetAddress.ofLiteral("127.0.0.1"));
        endpoint = "https://" + s3.address();
    }

    @AfterAll
    static void stop() {
        if (s3 != null) {
            s3.close();
        }
    }

    @Test
    void anEncryptedChainIsWrittenListedRestoredAndDeleted() throws IOException {
        try (var replica = new Replica(directory.resolve("node"));
                var archive =
                        new Archive(store(PREFIX), Replica.keys("current", "1"), replica.storage.transfers(), "")) {
            assertThat(archive.catalogue().isEmpty()).isTrue();
            replica.put(IntStream.range(0, 2_000), 100);
            BackupRef full = replica.backUp(archive, null, 2);
            replica.put(IntStream.range(0, 20), 0);
            BackupRef increment = replica.backUp(archive, full, 1);

            replica.assertIsIn(
                    archive,
                    archive.catalogue().latestFor("", OptionalLong.empty()).ref(),
                    4);

            archive.delete(List.of(increment, full));
            assertThat(archive.catalogue().isEmpty()).isTrue();
            try (BackupStore left = store(PREFIX)) {
                assertThat(left.list("").fileSizes()).isEmpty();
                assertThat(left.list("").directories()).isEmpty();
            }
        }
    }

    @Test
    void aListingGoesBeyondItsFirstThousand() {
        try (BackupStore store = store("many")) {
            putEmptyFiles(store, 1_100);
            assertThat(store.list("").fileSizes()).hasSize(1_100);
        }
    }

    private static void putEmptyFiles(BackupStore store, int count) {
        var _ = Archive.each(IntStream.range(0, count).boxed().toList(), number -> {
            try {
                store.put("file-" + number, 0, InputStream::nullInputStream);
                return number;
            } catch (IOException unread) {
                throw new UncheckedIOException(unread);
            }
        });
    }

    @Test
    void wrongCredentialsAndAMissingBucketAreToldApart() {
        assertRefuses(store(Minio.BUCKET, PREFIX, "wrong", trusted), Code.STORE_DENIED);
        assertRefuses(store("absent", PREFIX, Minio.SECRET_ACCESS_KEY, trusted), Code.STORE_MISSING);
    }

    @Test
    void anotherCaIsNotTrusted() {
        try (BackupStore store =
                store(Minio.BUCKET, PREFIX, Minio.SECRET_ACCESS_KEY, Issuer.ca("other", Instant.now()))) {
            assertThatThrownBy(() -> store.list("")).hasFieldOrPropertyWithValue("code", Code.STORE_MISCONFIGURED);
        }
    }

    private static void assertRefuses(BackupStore store, Code code) {
        byte[] large = new byte[4 << 20];
        try (store) {
            assertThatThrownBy(() -> store.list("")).hasFieldOrPropertyWithValue("code", code);
            assertThatThrownBy(() -> store.get("file")).hasFieldOrPropertyWithValue("code", code);
            assertThatThrownBy(() -> store.put("file", large.length, () -> new ByteArrayInputStream(large)))
                    .hasFieldOrPropertyWithValue("code", code)
                    .hasMessageContaining(PREFIX + "/file");
        }
    }

    private static BackupStore store(String prefix) {
        return store(Minio.BUCKET, prefix, Minio.SECRET_ACCESS_KEY, trusted);
    }

    private static BackupStore store(String bucket, String prefix, String secret, Credential ca) {
        var place = new Place.S3(
                bucket, "test", endpoint, true, new AccessKey(Minio.ACCESS_KEY_ID, secret, null), ca.chain());
        return BackupStore.open(new StoreSettings(place, prefix, new TreeMap<>()), Map.of(), Duration.ofMinutes(1));
    }
}
