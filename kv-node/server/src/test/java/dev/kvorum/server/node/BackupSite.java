package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Policy;
import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Minio;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Real nodes with an encrypted backup store in a directory, and the ways to harm it. */
final class BackupSite implements AutoCloseable {

    /** Named by the cause that it must give. */
    enum Harm {
        FILE_DAMAGED,
        FILE_MISSING,
        WRONG_KEY
    }

    static final String KEY = "7".repeat(64);

    final Path store;
    final LoopbackNodes nodes;
    final Administrator admin;

    private final Path keys;
    private final int count;

    BackupSite(Path directory, int count) throws Exception {
        this(directory, count, Map.of());
    }

    BackupSite(Path directory, int count, Map<String, String> variables) throws Exception {
        this.count = count;
        store = Files.createDirectories(directory.resolve("backups"));
        keys = directory.resolve("keys");
        writeKeys(keys, "directory: " + store, KEY);
        var environment = new TreeMap<>(Map.of("KV_NODE_KEYS", keys.toString(), "KVORUM_LOOPS", "1"));
        environment.putAll(variables);
        nodes = new LoopbackNodes(directory, environment, count);
        nodes.buckets.add(BucketSettings.led("led").withDatabase(1));
        admin = new Administrator(nodes);
    }

    void found(JsonObject document) {
        IntStream.range(0, count).forEach(node -> admin.ask(node, "POST", "cluster", document.encode()));
        nodes.awaitLinked();
        nodes.awaitFirstHomes();
    }

    void useDirectory() {
        use("directory: " + store);
    }

    static String settingsOf(Minio s3) {
        return "bucket: " + Minio.BUCKET + "\npathStyle: true\nendpoint: http://" + s3.address() + "\n";
    }

    void use(String settings) {
        use(settings, KEY);
    }

    void useUnencrypted(String settings) throws IOException {
        Files.delete(keys.resolve("backup-key-current"));
        use(settings, "");
    }

    private void use(String settings, String key) {
        writeKeys(keys, settings, key);
        IntStream.range(0, count)
                .forEach(node -> nodes.server(node).config().doors().keyring().reread());
    }

    static void writeKeys(Path keys, String settings, String key) {
        var files = new TreeMap<String, byte[]>();
        Map.of(
                        "policy.yaml",
                        Policy.OPEN.text(),
                        "backup.yaml",
                        settings,
                        "backup-key-current",
                        key,
                        "backup-access-key-id",
                        Minio.ACCESS_KEY_ID,
                        "backup-secret-access-key",
                        Minio.SECRET_ACCESS_KEY)
                .forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        files.values().removeIf(content -> content.length == 0);
        KeyFiles.write(keys, files);
    }

    /** Harms a piece of this backup for the time of the work, whose outcome must name cause and file. */
    void assertNoticed(Harm harm, String backup, Supplier<JsonObject> work) throws IOException {
        Path piece = files().stream()
                .filter(file -> file.toString().matches(".*/" + backup + "/.*sst"))
                .findFirst()
                .orElseThrow();
        byte[] whole = Files.readAllBytes(piece);
        byte[] flipped = whole.clone();
        flipped[whole.length / 2] ^= 1;
        switch (harm) {
            case FILE_DAMAGED -> Files.write(piece, flipped);
            case FILE_MISSING -> Files.delete(piece);
            case WRONG_KEY -> use("directory: " + store, "8".repeat(64));
        }
        try {
            JsonObject cause = work.get().getJsonObject("cause");
            assertThat(cause.getString("code")).isEqualToIgnoringCase(harm.name());
            String name = store.relativize(piece).toString();
            assertThat(cause.getString("message"))
                    .containsPattern(harm == Harm.WRONG_KEY ? "/[-.\\w]+\\.hashes" : name);
        } finally {
            Files.write(piece, whole);
            useDirectory();
        }
    }

    List<Path> files() throws IOException {
        return Directories.files(store);
    }

    /** Repeats a request that changes nothing the second time, until its answer is as wanted. */
    JsonObject await(String path, JsonObject body, Predicate<JsonObject> wanted) {
        var answer = new JsonObject();
        try {
            LoopbackNodes.awaitTrue(
                    path,
                    () -> wanted.test(answer.clear()
                            .mergeIn(new JsonObject(admin.send(0, "POST", ":9600/admin/v1/" + path, body.encode())
                                    .body()))));
        } catch (AssertionError late) {
            throw new AssertionError(path + " still answers " + answer, late);
        }
        return answer;
    }

    /** Runs a job to its end, which must be this phase. */
    JsonObject job(String path, JsonObject order, String phase) {
        JsonObject job = await(path, order, seen -> seen.getValue("endedAtMs") != null);
        assertThat(job.getString("phase")).as("%s", job).isEqualTo(phase);
        return job;
    }

    /** The reply to a command in a database: 0 is a quorum bucket, 1 a leader bucket. */
    String ask(int database, String line) {
        return Redis.ask(nodes.host(0), 6380, Redis.parse("SELECT " + database + ";" + line))
                .getLast();
    }

    @Override
    public void close() {
        admin.close();
        nodes.close();
    }
}
