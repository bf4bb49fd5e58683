package dev.kvorum.server.node;

import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.transfer.PieceReader;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What three nodes write into the store, from switching continuous backup on to switching it off. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ChangeLogIT {
    private static final int BACKLOG_BYTES = 1 << 20;

    private BackupSite site;
    private WatchedLog log;
    private String continuous;

    @BeforeAll
    void bootstrap(@TempDir Path directory) throws Exception {
        site = new BackupSite(
                directory, 3, Map.of("KVORUM_LOOPS", "2", "KVORUM_CHANGE_LOG_BACKLOG_BYTES", "" + BACKLOG_BYTES));
        site.found(site.nodes.document("it", 4));
        log = new WatchedLog(site, site.store);
        continuous = "directory: " + site.store + "\ncontinuous: true\ncontinuousInterval: 1s";
    }

    @AfterAll
    void stop() {
        site.close();
    }

    @Test
    @Order(1)
    void aClusterWithoutALogShowsAndStoresNothingOfIt() throws IOException {
        site.job("backups", JsonObject.of("name", "before"), "completed");

        assertThat(site.admin.get(0, "node").getMap()).doesNotContainKey("changeLog");
        assertThat(site.files()).noneMatch(file -> text(file).contains("horizonMs"));
        assertThat(log.names()).isEmpty();
    }

    @Test
    @Order(2)
    void pointsBeginWithABackupOfTheirOwnAndAreEncrypted() throws IOException {
        site.use(continuous);
        log.awaitState("archiving");
        List<String> keys = write("secret", 20, 10);

        JsonObject status = log.awaitPoint();

        assertThat(status.getMap()).containsEntry("intervalMs", 1_000).doesNotContainKey("problem");
        assertThat(status.getString("unbrokenSince")).isLessThan(status.getString("newestPoint"));
        assertThat(log.names().getFirst().link()).isEqualTo(PointName.Link.BEGINS);
        assertThat(log.pieces()).isNotEmpty();
        assertThat(site.files()).noneMatch(file -> text(file).contains(keys.getFirst()));
        String base = Objects.requireNonNull(log.names().getLast().base()).backup();
        assertThat(site.store.resolve("it/" + base + "/manifest.json"))
                .content()
                .contains("horizonMs");
        assertThat(site.admin.get(0, "backups").getJsonArray("backups")).hasSize(2);
    }

    @Test
    @Order(3)
    void whatEachNodeLosesWithItsProcessIsInTheLogAllTheSame() throws Exception {
        site.useUnencrypted(continuous);
        log.awaitPoint();
        List<Path> encrypted = log.pieces();
        List<String> keys = new ArrayList<>();
        for (int node : List.of(1, 2, 0)) {
            keys.addAll(write("before-" + node, 20, 10));
            site.nodes.restart(node);
            site.nodes.awaitLinked();
            site.nodes.awaitFirstHomes();
            log.awaitPoint();
            awaitTrue("the log is settled", () -> log.status().getBoolean("settled"));
        }

        assertThat(keysIn(log.pieces(), encrypted)).containsAll(keys);
        assertThat(log.status().getLong("gaps")).isZero();
        List<Long> numbers = log.names().stream().map(PointName::sequence).toList();
        assertThat(numbers)
                .isEqualTo(LongStream.rangeClosed(1, numbers.size()).boxed().toList());
    }

    @Test
    @Order(4)
    void anOutageOfTheStoreCostsAGapThatClosesByItself() throws IOException {
        Path away = site.store.resolveSibling("away");
        Files.move(site.store, away);
        try {
            write("outage", 1, 10);
            JsonObject blocked = log.awaitState("blocked");
            assertThat(blocked.getJsonObject("problem").getString("code")).isEqualTo("store_missing");
            write("more", BACKLOG_BYTES / 10_000, 10_000);
            awaitTrue("all nodes drop", () -> IntStream.range(0, 3).allMatch(node -> log.drops(node) > 0));
        } finally {
            Files.move(away, site.store);
        }

        awaitTrue("the gap is shown", () -> log.status().getLong("gaps") == 1);
        JsonObject after = log.awaitPoint();

        assertThat(after.getString("state")).isEqualTo("archiving");
        assertThat(log.names())
                .filteredOn(name -> name.link() == PointName.Link.BEGINS)
                .hasSize(2);
    }

    @Test
    @Order(5)
    void theLogGoesWithItsBackups() throws IOException {
        assertThat(log.names().getFirst().sequence()).isOne();
        site.use(continuous + "\nkeep: 1ms");

        String kept = site.job("backups", JsonObject.of("name", "kept", "full", true), "completed")
                .getString("id");
        log.awaitPoint();

        var base = Objects.requireNonNull(log.names().getLast().base());
        assertThat(base.backup()).isEqualTo(kept);
        awaitTrue("the manifests go", () -> log.names().getFirst().sequence() == base.from());
        String first = "%012d".formatted(base.from());
        awaitTrue(
                "the files go",
                () -> log.pieces().stream()
                        .allMatch(file -> file.getFileName().toString().compareTo(first) > 0));
    }

    @Test
    @Order(6)
    void switchedOffItKeepsNothingOnTheNodes() {
        site.useDirectory();
        log.awaitState("off");
        write("unlogged", 20, 10);

        for (int node = 0; node < 3; node++) {
            int asked = node;
            awaitTrue("the backlog goes", () -> site.admin.metric(asked, "kvorum_change_log_backlog_bytes") == 0);
        }
        assertThat(log.status().getBoolean("settled")).isTrue();
    }

    /** Writes so many keys into the quorum bucket, and as many into the leader bucket. */
    private List<String> write(String stem, int count, int valueBytes) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 2 * count; i++) {
            keys.add(stem + "-" + i);
            assertThat(site.ask(i % 2, "SET " + keys.getLast() + " " + "v".repeat(valueBytes)))
                    .isEqualTo("+OK");
        }
        return keys;
    }

    private static Set<String> keysIn(List<Path> pieces, List<Path> except) throws IOException {
        Set<String> keys = new HashSet<>();
        for (Path piece : pieces.stream().filter(each -> !except.contains(each)).toList()) {
            try (var reader = new PieceReader(piece, SlotRange.ALL)) {
                for (var next = reader.next(); next != null; next = reader.next()) {
                    keys.add(new String(next.key().bytes(), UTF_8));
                }
            }
        }
        return keys;
    }

    /** Empty if the file has just been renamed. */
    private static String text(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }
}
