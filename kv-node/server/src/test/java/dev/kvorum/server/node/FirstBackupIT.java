package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.control.FirstReleaseIT;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Founds a cluster from a kept backup in format 1, which every release must restore. The sample is an encrypted chain
 * of two, taken by three nodes with four shards. Never make it anew.
 */
class FirstBackupIT {

    @Test
    void theSampleFoundsAClusterButNotWhileItIsHarmed(@TempDir Path directory) throws Exception {
        try (var site = new BackupSite(directory, 1)) {
            FirstReleaseIT.unpack("/first-backup.zip", site.store);
            JsonObject origin = site.await("cluster/search", JsonObject.of(), seen -> seen.getValue("origin") != null)
                    .getJsonObject("origin");
            JsonObject document = site.nodes.document("restored", 8).put("origin", origin);
            for (BackupSite.Harm harm : BackupSite.Harm.values()) {
                site.assertNoticed(harm, origin.getString("backup"), () -> refusal(site, document));
            }

            JsonObject order = JsonObject.of("founding", document);
            site.await("cluster/load", order, seen -> "loaded".equals(seen.getString("phase")));
            origin.put("restoredAtMs", System.currentTimeMillis());
            site.found(document);

            assertHoldsAll(site, 0);
            assertHoldsAll(site, 1);
            assertThat(site.ask(1, "LRANGE queue 0 -1"))
                    .isEqualTo(IntStream.range(1_500, 4_000)
                            .mapToObj(job -> " $8 job-" + job)
                            .collect(Collectors.joining("", "*2500", "")));
        }
    }

    /** Ends with a search, or the node would finish this load as soon as the harm is mended. */
    private static JsonObject refusal(BackupSite site, JsonObject document) {
        JsonObject refused =
                site.await("cluster/load", JsonObject.of("founding", document), seen -> seen.getValue("cause") != null);
        site.await("cluster/search", JsonObject.of(), seen -> "found".equals(seen.getString("phase")));
        return refused;
    }

    private static void assertHoldsAll(BackupSite site, int database) {
        assertThat(site.ask(database, "MGET kept changed deleted added")).isEqualTo("*4 $3 old $3 new $-1 $3 new");
        assertThat(site.ask(database, "EXPIRETIME expiring")).isEqualTo(":4000000000");
        assertThat(site.ask(database, "HGET hash field")).isEqualTo("$5 value");
        assertThat(site.ask(database, "ZRANK sorted high")).isEqualTo(":1");
    }
}
