package dev.kvorum.server.node;

import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;

import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.testkit.Directories;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** A site's change log, as node 0 shows it and as it lies in the directory of the store. */
record WatchedLog(BackupSite site, Path store) {

    JsonObject status() {
        return site.admin.get(0, "node").getJsonObject("changeLog", new JsonObject());
    }

    JsonObject awaitState(String state) {
        return await(seen -> state.equals(seen.getString("state")));
    }

    /** Waits for a point that has all writes so far. The first after now may have begun to close before. */
    JsonObject awaitPoint() {
        Instant now = Instant.now();
        Instant first = pointOf(await(seen -> pointOf(seen).isAfter(now)));
        return await(seen -> pointOf(seen).isAfter(first));
    }

    private static Instant pointOf(JsonObject status) {
        return Instant.parse(status.getString("newestPoint", Instant.EPOCH.toString()));
    }

    private JsonObject await(Predicate<JsonObject> wanted) {
        var last = new JsonObject();
        try {
            awaitTrue("the change log", () -> wanted.test(last.clear().mergeIn(status())));
        } catch (AssertionError late) {
            throw new AssertionError("the change log is still " + last, late);
        }
        return last;
    }

    long drops(int node) {
        return site.admin.metric(node, "kvorum_change_log_drops_total");
    }

    List<PointName> names() {
        return files().stream()
                .flatMap(file -> PointName.parse(file.getFileName().toString()).stream())
                .sorted(Comparator.comparingLong(PointName::sequence))
                .toList();
    }

    List<Path> pieces() {
        return files().stream().filter(file -> file.toString().endsWith(".sst")).toList();
    }

    List<Path> files() {
        try {
            return Directories.files(store).stream()
                    .filter(file -> store.relativize(file).toString().contains("/log/"))
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
