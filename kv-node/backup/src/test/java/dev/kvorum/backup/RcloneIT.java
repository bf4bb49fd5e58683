package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.kvorum.backup.store.BackupStore;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.backup.AccessKey;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.testkit.Shell;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups in a real S3 server with TLS, on loopback. Skipped without {@code rclone} on the path. */
class RcloneIT {

    private static final String PREFIX = "prod/a b+c";
    private static final List<Process> STARTED = new ArrayList<>();

    @TempDir
    static Path directory;

    @SuppressWarnings("NullAway.Init") // made by start()
    private static Credential trusted;

    private static String endpoint = "";

    @BeforeAll
    static void start() throws IOException {
        trusted = Issuer.ca("test", Instant.now());
        Credential server = Issuer.signed(trusted, List.of("127.0.0.1"), Instant.now(), Duration.ofDays(1));
        Files.writeString(directory.resolve("crt"), server.chainPem());
        Files.writeString(directory.resolve("key"), server.keyPem());
        Path many = Files.createDirectories(directory.resolve("s3/many/" + PREFIX));
        for (int i = 0; i < 1_100; i++) {
            Files.createFile(many.resolve("file-" + i));
        }
        Files.createDirectory(directory.resolve("s3/backups"));
        startServer();
    }

    private static void startServer() {
        String command = "rclone serve s3 s3 --config /dev/null --addr 127.0.0.1:0 --auth-key tester,made-up"
                + " --cert crt --key key";
        try {
            STARTED.add(Shell.of(command.split(" ", -1)).in(directory).startMerged());
        } catch (IOException missing) {
            abort("rclone is not installed");
        }
        Pattern address = Pattern.compile("https://127\\.0\\.0\\.1:\\d+");
        endpoint = STARTED.getFirst()
                .inputReader(StandardCharsets.UTF_8)
                .lines()
                .flatMap(line -> address.matcher(line).results())
                .findFirst()
                .orElseThrow()
                .group();
    }

    @AfterAll
    static void stop() {
        STARTED.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void anEncryptedChainIsWrittenListedRestoredAndDeleted() throws IOException {
        try (var replica = new Replica(directory.resolve("node"));
                var archive = new Archive(
                        store("backups", "made-up", trusted),
                        Replica.keys("current", "1"),
                        replica.storage.transfers(),
                        "")) {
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
            try (Stream<Path> left = Files.walk(directory.resolve("s3/backups"))) {
                assertThat(left).allMatch(Files::isDirectory);
            }
        }
    }

    @Test
    void aListingGoesBeyondItsFirstThousand() {
        try (BackupStore store = store("many", "made-up", trusted)) {
            assertThat(store.list("").fileSizes()).hasSize(1_100);
        }
    }

    @Test
    void wrongCredentialsAndAMissingBucketAreToldApart() {
        assertRefuses(store("backups", "wrong", trusted), Code.STORE_DENIED);
        assertRefuses(store("absent", "made-up", trusted), Code.STORE_MISSING);
    }

    @Test
    void anotherCaIsNotTrusted() {
        try (BackupStore store = store("backups", "made-up", Issuer.ca("other", Instant.now()))) {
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

    private static BackupStore store(String bucket, String secret, Credential ca) {
        var place = new Place.S3(bucket, "test", endpoint, true, new AccessKey("tester", secret, null), ca.chain());
        return BackupStore.open(new StoreSettings(place, PREFIX, new TreeMap<>()), Map.of(), Duration.ofMinutes(1));
    }
}
