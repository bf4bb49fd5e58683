package dev.kvorum.server.node;

import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.keys.Policy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three real nodes back up into a directory, as an administrator asks them to. */
class BackupRoutesIT extends OnRealNodes {

    @Test
    void backupsAreTakenRehearsedRestoredAndDeleted() throws Exception {
        Path keys = Files.createDirectory(directory.resolve("keys"));
        Path store = directory.resolve("store");
        Files.writeString(keys.resolve("policy.yaml"), Policy.OPEN.text());
        var variables = Map.of("KV_NODE_KEYS", keys.toString(), "KVORUM_REQUEST_TIMEOUT_MS", "5000");
        start(variables);
        nodes.shards = 8;
        nodes.foundAll();
        needsAStore(admin, keys, store);
        refusesBadRequests();
        namesTheMissingStoreAndCancels();
        Files.createDirectory(store);
        takesAndRestores();
        deletesOnlyWhatIsNotNeeded();
    }

    private void needsAStore(Administrator admin, Path keys, Path store) throws IOException {
        awaitTrue("the level is raised", () -> admin.get(0, "ring").getInteger("featureLevel") > 10);
        awaitAll("no_backup_store");
        assertThat(admin.code(0, "POST", "backups", "")).isEqualTo("no_backup_store");
        Files.move(Files.writeString(directory.resolve("next"), "directory: " + store), keys.resolve("backup.yaml"));
        awaitAll("backup_store_failed");
    }

    private void awaitAll(String code) {
        IntStream.range(0, 3)
                .forEach(node -> awaitTrue(
                        code, () -> admin.code(node, "GET", "backups", "").equals(code)));
    }

    private void refusesBadRequests() {
        for (String body : List.of("[", "{'name':'a b'}", "{'full':1}", "{'ful':true}")) {
            assertThat(admin.code(0, "POST", "backups", json(body))).as(body).isEqualTo("bad_request");
        }
        for (String field : List.of("'backup':'../x'", "'before':'today'", "'existing':'merge'", "'into':'A'")) {
            assertThat(admin.code(0, "POST", "restores", json("{'bucket':'default'," + field + "}")))
                    .as(field)
                    .isEqualTo("bad_request");
        }
        assertThat(admin.code(0, "POST", "restores", json("{'bucket':'none'}"))).isEqualTo("bucket_unknown");
        assertThat(admin.code(0, "DELETE", "jobs/none", "")).isEqualTo("job_unknown");
        assertThat(admin.get(0, "jobs").getJsonArray("jobs")).isEmpty();
    }

    private void namesTheMissingStoreAndCancels() {
        String job = "jobs/" + admin.ask(0, "POST", "backups", "").getString("id");
        awaitTrue("the cause shows", () -> admin.get(1, job).encode().contains("store_missing"));
        assertThat(admin.ask(2, "DELETE", job, "").getJsonObject("cause").getString("code"))
                .isEqualTo("cancelled");
    }

    private void takesAndRestores() {
        set(0, "eu:1", "old");
        set(0, "us:1", "old");
        String full = complete("POST", "backups", "{'name':'a'}").getString("id");
        assertThat(complete("POST", "backups", "{'name':'a'}").getString("id")).isEqualTo(full);
        set(0, "eu:2", "old");
        assertThat(complete("POST", "backups", "").getString("parent")).isEqualTo(full);
        assertThat(complete("POST", "backups/latest/rehearsals", "").getLong("keys"))
                .isEqualTo(3);
        set(0, "eu:1", "new");
        set(0, "us:1", "new");
        String order = "{'bucket':'default','prefix':'eu:','existing':'overwrite'}";
        assertThat(complete("POST", "restores", order).getLong("keys")).isEqualTo(2);
        assertThat(call(0, "GET", "eu:1")).contains("old");
        assertThat(call(0, "GET", "us:1")).contains("new");
    }

    private void deletesOnlyWhatIsNotNeeded() {
        List<String> chain = admin.column(0, "backups", "backups", "id");
        assertThat(chain)
                .map(id -> admin.code(0, "DELETE", "backups/" + id, ""))
                .containsExactly("backup_needed", "backup_needed");
        String next = complete("POST", "backups", "{'full':true}").getString("id");
        chain.reversed().forEach(id -> complete("DELETE", "backups/" + id, ""));
        assertThat(admin.column(0, "backups", "backups", "id")).containsExactly(next);
        assertThat(admin.get(0, "backups/latest").getString("id")).isEqualTo(next);
        assertThat(admin.code(0, "GET", "backups/" + chain.getFirst(), "")).isEqualTo("backup_unknown");
    }

    private JsonObject complete(String method, String path, String body) {
        JsonObject ended = admin.job(method, path, json(body));
        assertThat(ended.getString("phase")).as(ended.encode()).isEqualTo("completed");
        return ended;
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
