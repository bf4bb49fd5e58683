package dev.kvorum.keys.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.KeyFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The backup files of a keys directory, as the operator and as people write them. */
class BackupFilesTest {

    private static final String RAW = " 123456789abcdef0123456789abcde\n";

    @Test
    void whatIsWrittenIsReadBackAndShowsNoSecret(@TempDir Path directory) {
        var s3 = new Place.S3(
                "b",
                "r",
                "https://127.0.0.1:1",
                true,
                new AccessKey("id\n", "\uFEFFhidden\r\n", "hidden"),
                Issuer.ca("ca", Instant.EPOCH).chain());
        var keys = new TreeMap<>(Map.of("current", key(RAW)));
        var backup = new BackupSettings(new StoreSettings(s3, "/a \" #b//ü/", keys), 1, 2, 3);
        var restore = new StoreSettings(new Place.Directory("$OLD"), "", new TreeMap<>());
        BackupFiles written = BackupFiles.of(backup, restore);
        KeyFiles.write(directory, written.files());

        BackupFiles read = BackupFiles.read(directory);

        assertThat(read.backup()).contains(backup);
        assertThat(read.restore()).contains(restore);
        assertThat(read.hash()).isEqualTo(written.hash()).isNotEqualTo(BackupFiles.NONE.hash());
        assertThat(KeyFiles.hash(read.files())).isEqualTo(KeyFiles.hash(Map.of()));
        assertThat(backup.toString()).doesNotContain("hidden");
        assertThat(s3.credentials()).isEqualTo(new AccessKey("id", "hidden", "hidden"));
    }

    @Test
    void aKeyMayBeSavedInAnyUsualWay() {
        String hex = HexFormat.of().formatHex(bytes(RAW));
        String base64 = Base64.getEncoder().encodeToString(bytes(RAW));

        for (String saved : List.of(RAW, RAW + "\n", RAW + "\r\n", hex + "\n", "\uFEFF" + base64 + "\r\n")) {
            assertThat(key(saved).bytes()).isEqualTo(bytes(RAW));
        }
        assertThatThrownBy(() -> key("password"))
                .hasMessageContaining("32 bytes")
                .hasMessageNotContaining("password");
    }

    @Test
    void continuousBackupIsOffUnlessItIsSwitchedOn() {
        assertThat(BackupFiles.NONE.continuousSettings()).isEmpty();
        assertThat(inDirectory("continuousInterval: 1s").continuousSettings()).isEmpty();
        assertThat(inDirectory("continuous: true").continuousSettings())
                .contains(new ContinuousSettings(5_000, BackupSettings.FOR_EVER_MS));
        assertThat(inDirectory("continuous: true\ncontinuousInterval: 10m\ncontinuousKeep: 2d")
                        .continuousSettings())
                .contains(new ContinuousSettings(600_000, 172_800_000));
    }

    @ParameterizedTest
    @CsvSource({"continuousInterval, 999ms", "continuousInterval, 11m", "continuousKeep, 0s", "continuousKeep, 2"})
    void aMistakeInContinuousBackupLeavesBackupsAlone(String field, String value) {
        BackupFiles files = inDirectory("continuous: true\n" + field + ": " + value);

        assertThatThrownBy(files::continuousSettings).hasMessageContainingAll("backup.yaml", field + " must");
        assertThat(files.backup()).isPresent();
    }

    private static BackupFiles inDirectory(String settings) {
        return new BackupFiles(Map.of("backup.yaml", bytes("directory: /mnt/b\n" + settings)));
    }

    @Test
    void aMistakeInTheRestoreStoreLeavesBackupsAlone() {
        var files = new BackupFiles(Map.of(
                "backup.yaml",
                bytes("# ours\r\ndirectory: /mnt/b # NFS\r\nkeep: '2d'\r\nlater: 1"),
                "restore.yaml",
                bytes("?")));

        assertThat(files.backup().orElseThrow().keepMs()).isEqualTo(172_800_000);
        assertThat(files.backup().orElseThrow().store().place()).isEqualTo(new Place.Directory("/mnt/b"));
        assertThatThrownBy(files::restore).hasMessage("restore.yaml: line 1 is not like name: value");
    }

    @ParameterizedTest
    @CsvSource({
        "keep: 1d, either directory or bucket",
        "directory: here, absolute",
        "directory: /b;prefix: a/../.., prefix",
        "directory: /b;keep: 14, keep must",
        "directory: /b;keep: 999999999999999999d, keep must",
        "directory: /b, none is called current",
        "bucket: b, backup-access-key-id is missing",
        "bucket: b;workloadIdentity: true;endpoint: 127.0.0.1:1, endpoint"
    })
    void aMistakeIsNamed(String lines, String named) {
        var files =
                new BackupFiles(Map.of("backup.yaml", bytes(lines.replace(';', '\n')), "backup-key-old", bytes(RAW)));

        assertThatThrownBy(files::backup).isInstanceOf(InvalidKeys.class).hasMessageContaining(named);
    }

    private static EncryptionKey key(String saved) {
        return EncryptionKey.read("k", bytes(saved));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
