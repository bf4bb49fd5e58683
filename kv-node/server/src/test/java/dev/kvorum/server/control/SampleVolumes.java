package dev.kvorum.server.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.PageCache;
import dev.kvorum.storage.rocks.StorageConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Opens the volumes that earlier builds have written, one for each on-disk format. */
final class SampleVolumes {

    private SampleVolumes() {}

    /** Unpacks the sample, checks its format, and opens it as after a restart of the host. */
    static NodeStorage open(String zip, int format, String node, Path directory) throws IOException {
        FirstReleaseIT.unpack(zip, directory);
        assertThat(IdentityFile.format(directory.resolve("store/identity"))).isEqualTo(format);
        Recovery verdict =
                NodeStorage.open(StorageConfig.of(directory, node).with(_ -> new PageCache(new UUID(5, 5), 1)));
        assertThat(verdict).isInstanceOf(Recovery.AfterKernelRestart.class);
        return ((Recovery.AfterKernelRestart) verdict).storage();
    }

    /** The authority's state on the volume, which must not be damaged. */
    static AuthorityState authority(NodeStorage storage, String node) throws IOException {
        FoundingDocument.Kept kept = Objects.requireNonNull(new FoundingDocument(storage).load());
        ServerConfig config = ServerConfig.load(null, Map.of("KVORUM_NAME", node));
        GroupWrites.Found found =
                AuthorityStart.of(config, storage, kept).read().found();
        assertThat(found.damage()).isNull();
        return found.state().read().state();
    }
}
