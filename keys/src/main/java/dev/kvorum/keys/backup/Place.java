package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a backup store is. */
public sealed interface Place {

    /** A directory that all nodes share. Its path is absolute, or {@code $NAME} of an environment variable. */
    record Directory(String path) implements Place {
        public Directory {
            if (!path.matches("/\\P{Cntrl}*|\\$\\w+")) {
                throw new InvalidKeys("directory must be an absolute path, or $NAME of an environment variable");
            }
        }
    }

    /**
     * A bucket of an S3-compatible server.
     *
     * @param endpoint null for AWS
     * @param credentials null for the workload's identity
     * @param cas who may have signed the server's certificate; if empty, those whom Java trusts
     */
    record S3(
            String bucket,
            String region,
            @Nullable String endpoint,
            boolean pathStyle,
            @Nullable AccessKey credentials,
            List<X509Certificate> cas)
            implements Place {
        public S3 {
            cas = List.copyOf(cas);
            if (!bucket.matches("[\\w.-]{1,255}") || !region.matches("[\\w.-]{1,63}")) {
                throw new InvalidKeys("bucket and region must consist of letters, digits, '.', '_' and '-'");
            }
            if (endpoint != null && !isServer(endpoint)) {
                throw new InvalidKeys("endpoint must be like https://s3.example.com, without user or query");
            }
        }

        private static boolean isServer(String endpoint) {
            try {
                return endpoint.matches("https?://[^@?#]+") && new URI(endpoint).getHost() != null;
            } catch (URISyntaxException malformed) {
                return false;
            }
        }
    }
}
