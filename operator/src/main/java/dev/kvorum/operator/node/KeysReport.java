package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.kvorum.keys.Policy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys and the policy that a node has loaded.
 *
 * @param accept the numbers of the peer keys that it accepts, and {@code plain} if it accepts peers without one
 * @param linksBehind how many of its links and streams do not have the key in use yet
 * @param problem why it has refused newer files; null if it has not
 * @param backupHash of its backup files; null if it has none, or is too old for them
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record KeysReport(
        String hash,
        List<String> accept,
        String tls,
        boolean anonymous,
        int linksBehind,
        @Nullable String problem,
        @Nullable String backupHash) {

    public KeysReport {
        accept = List.copyOf(accept);
    }

    public boolean acceptsPlainPeers() {
        return accept.contains("plain");
    }

    public boolean acceptsPlainClients() {
        return !Policy.Tls.REQUIRED.word().equals(tls);
    }
}
