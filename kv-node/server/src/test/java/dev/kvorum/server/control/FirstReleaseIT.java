package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.PageLimits;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.Scan;
import dev.kvorum.storage.files.PageCache;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that this build opens a volume of the first release, commit d0d75e2, which wrote no format number. The volume
 * comes from a killed node of a three-node cluster. It holds every kind of object that clients can write, both in SST
 * files and, from after a restart, in the write-ahead log.
 */
public class FirstReleaseIT {

    /**
     * The Linux boot id under which the test's volume was written. With another id, the node would conclude that the
     * host has rebooted and that unsynced writes are lost.
     */
    private static final UUID KERNEL = UUID.fromString("35ede231-fcde-4ea1-93ae-6c74f6114ea8");

    private static final PageLimits EVERYTHING = new PageLimits(Integer.MAX_VALUE, Long.MAX_VALUE);

    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException {
        unpack("/first-release.zip", directory);
    }

    public static void unpack(String name, Path directory) throws IOException {
        try (InputStream resource = FirstReleaseIT.class.getResourceAsStream(name);
                ZipInputStream packed = new ZipInputStream(Objects.requireNonNull(resource))) {
            for (ZipEntry entry = packed.getNextEntry(); entry != null; entry = packed.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.write(file, packed.readAllBytes());
            }
        }
    }

    @Test
    void aVolumeOfTheFirstReleaseOpensWholeAndVotesAtOnce() throws Exception {
        for (int start = 0; start < 2; start++) {
            Recovery verdict =
                    NodeStorage.open(StorageConfig.of(directory, "node-0").with(dataDir -> new PageCache(KERNEL, 1)));
            assertThat(verdict).isInstanceOf(Recovery.Clean.class);
            try (NodeStorage storage = ((Recovery.Clean) verdict).storage()) {
                assertThat(objects(storage)).isEqualTo(written());
                assertFounded(storage);
                assertRegistered(storage);
            }
        }
    }

    private static SortedMap<String, String> written() {
        return new TreeMap<>(Map.ofEntries(
                Map.entry("0/appended", "BYTES application/octet-stream 2 bytes ab"),
                Map.entry("0/bytes", "BYTES application/octet-stream 256 bytes \0\1\2\3\4\5\6\7"),
                Map.entry("0/counter", "BYTES application/octet-stream 2 bytes 42"),
                Map.entry("0/deleted-in-table", "TOMBSTONE  0 bytes "),
                Map.entry("0/empty", "BYTES text/plain 0 bytes "),
                Map.entry("0/expires", "BYTES application/octet-stream 5 bytes later until 4102444800000"),
                Map.entry("0/json", "JSON application/json 11 bytes {\"a\":[1,"),
                Map.entry("0/large", "BYTES text/plain 4000 bytes xxxxxxxx"),
                Map.entry("0/plain", "JSON application/json 7 bytes [\"a\",1]"),
                Map.entry("0/siblings", "BYTES text/plain 6 bytes second | JSON application/json 11 bytes {\"third\""),
                Map.entry("0/text", "BYTES text/plain 5 bytes hello"),
                Map.entry("1/last", "BYTES text/plain 3 bytes two")));
    }

    private static void assertFounded(NodeStorage storage) {
        FoundingDocument.Kept kept = Objects.requireNonNull(new FoundingDocument(storage).load());
        assertThat(kept.founder()).isTrue();
        assertThat(kept.document().clusterId()).isEqualTo("kept");
        assertThat(kept.document().buckets()).extracting(BucketSettings::name).containsExactly("default", "last");
    }

    /**
     * Checks that the node's Raft log and snapshot are readable, and describe the cluster's three nodes and 64 shards.
     */
    private static void assertRegistered(NodeStorage storage) throws IOException {
        AuthorityState state = SampleVolumes.authority(storage, "node-0");
        assertThat(state.epoch()).isEqualTo(1);
        assertThat(state.shards()).hasSize(64);
        assertThat(state.voters()).hasSize(3).contains(storage.identity().nodeId());
        assertThat(state.nodes().values())
                .extracting(node -> node.node().name(), NodeEntry::state)
                .containsExactlyInAnyOrder(
                        tuple("node-0", NodeState.ACTIVE),
                        tuple("node-1", NodeState.ACTIVE),
                        tuple("node-2", NodeState.ACTIVE));
    }

    /**
     * Describes every stored object, by bucket and key. For each of an object's siblings, the text gives the kind,
     * content type, length, first bytes and expiry.
     */
    public static SortedMap<String, String> objects(NodeStorage storage) {
        Scan scan = storage.scan(0, StoredKey.SLOTS, Optional.empty(), EVERYTHING);
        assertThat(scan).isInstanceOf(Scan.Page.class);
        SortedMap<String, String> objects = new TreeMap<>();
        for (Scan.Entry entry : ((Scan.Page) scan).entries()) {
            String key = new String(entry.key(), StandardCharsets.UTF_8);
            objects.put(entry.bucket() + "/" + key, describe(KvObject.decode(entry.value())));
        }
        return objects;
    }

    private static String describe(KvObject object) {
        return object.siblings().stream().map(FirstReleaseIT::describe).sorted().collect(Collectors.joining(" | "));
    }

    private static String describe(Sibling sibling) {
        String value = new String(sibling.value(), StandardCharsets.ISO_8859_1);
        return "%s %s %d bytes %s%s"
                .formatted(
                        sibling.kind(),
                        sibling.contentType(),
                        value.length(),
                        value.substring(0, Math.min(8, value.length())),
                        sibling.expiresAtMs() > 0 ? " until " + sibling.expiresAtMs() : "");
    }
}
