package dev.kvorum.server.keyring;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Policy;
import dev.kvorum.keys.backup.BackupFiles;
import io.netty.channel.Channel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that are in force on a node, and the connections to other nodes that use them. Files that cannot be used
 * leave the former keys in force. May be used from any thread.
 */
public final class Keyring {

    private static final Logger LOG = LoggerFactory.getLogger(Keyring.class);
    private static final String DIRECTORY = "KV_NODE_KEYS";
    private static final String PROVIDER = "KV_NODE_TLS";

    private final @Nullable Path directory;
    private final TlsContexts contexts;
    private final Map<Channel, String> keyNames = new ConcurrentHashMap<>();
    private final FailureLog peerFailures = new FailureLog("authentication with the peer");
    private final FailureLog clientFailures = new FailureLog("TLS with the client");
    private volatile LoadedKeys now = LoadedKeys.NONE;
    private volatile Policy policy = Policy.OPEN;
    private volatile @Nullable String problem;
    private volatile BackupFiles backupFiles = BackupFiles.NONE;
    private volatile @Nullable String backupProblem;

    private Keyring(@Nullable Path directory, TlsContexts contexts) {
        this.directory = directory;
        this.contexts = contexts;
    }

    /**
     * Reads the directory that the environment names; without one, everything stays plain. Blocks.
     *
     * @throws InvalidKeys if the files cannot be used. An expired certificate can: its renewal may be on its way
     */
    public static Keyring open(Map<String, String> environment) {
        String directory = environment.get(DIRECTORY);
        if (directory == null) {
            return new Keyring(null, TlsContexts.JDK);
        }
        SslProvider provider = provider(environment.getOrDefault(PROVIDER, "boringssl"));
        var contexts = new TlsContexts(provider, environment.containsKey(PROVIDER) ? provider : SslProvider.JDK);
        var keyring = new Keyring(Path.of(directory), contexts);
        try {
            keyring.load(Path.of(directory));
        } catch (InvalidKeys invalid) {
            throw new InvalidKeys(DIRECTORY + " is \"" + directory + "\": " + invalid.getMessage());
        }
        return keyring;
    }

    private static SslProvider provider(String wanted) {
        if (wanted.equals("jdk")) {
            return SslProvider.JDK;
        }
        if (!wanted.equals("boringssl")) {
            throw new InvalidKeys(PROVIDER + " is \"" + wanted + "\"; use boringssl or jdk");
        }
        if (!OpenSsl.isAvailable()) {
            LOG.warn(
                    "no BoringSSL on this machine, so TLS is slower: {}",
                    String.valueOf(OpenSsl.unavailabilityCause()));
            return SslProvider.JDK;
        }
        return SslProvider.OPENSSL;
    }

    public boolean hasDirectory() {
        return directory != null;
    }

    public LoadedKeys now() {
        return now;
    }

    /** A TLS client that trusts only the doors' present certificate; null if they have none. Blocks. */
    public @Nullable SslContext clientOfOwnDoors() {
        Credential shown = now.keys().doors();
        return shown == null ? null : contexts.fitFor("tls.crt", shown).clientOf(shown);
    }

    /** The policy that the doors go by. */
    public Policy policy() {
        return policy;
    }

    /** Lets the doors go by this policy, until other files are loaded. */
    public void enforce(Policy next) {
        policy = next;
    }

    /** Why the present files are not in force; null if they are. */
    public @Nullable String problem() {
        return problem;
    }

    /** The backup files that were read last. Their content is checked when it is asked for. */
    public BackupFiles backupFiles() {
        return backupFiles;
    }

    /** Why the present backup files cannot be used; null if they can. */
    public @Nullable String backupProblem() {
        return backupProblem;
    }

    public FailureLog peerFailures() {
        return peerFailures;
    }

    public FailureLog clientFailures() {
        return clientFailures;
    }

    /** Loads the files if they have changed, and closes the connections whose key is no longer accepted. Blocks. */
    public synchronized void reread() {
        try {
            load(Objects.requireNonNull(directory));
            problem = null;
        } catch (RuntimeException invalid) {
            String why = invalid instanceof InvalidKeys ? String.valueOf(invalid.getMessage()) : invalid.toString();
            if (!why.equals(problem)) {
                LOG.warn("the files in {} are invalid, so the previous keys stay in use: {}", directory, why);
            }
            problem = why;
        }
        keyNames.forEach((channel, name) -> {
            if (!now.accepts(name)) {
                close(channel);
            }
        });
    }

    private void loadBackupFiles(Path from) {
        try {
            BackupFiles read = BackupFiles.read(from);
            if (backupProblem != null || !read.hash().equals(backupFiles.hash())) {
                backupFiles = read;
                var _ = read.backup();
                var _ = read.restore();
                var _ = read.continuousSettings();
                backupProblem = null;
            }
        } catch (InvalidKeys invalid) {
            if (!Objects.equals(invalid.getMessage(), backupProblem)) {
                LOG.warn("the backup files in {} cannot be used: {}", from, invalid.getMessage());
            }
            backupProblem = invalid.getMessage();
        }
    }

    private void load(Path from) {
        loadBackupFiles(from);
        Map<String, byte[]> files = KeyFiles.read(from);
        String hash = KeyFiles.hash(files);
        if (hash.equals(now.hash())) {
            return;
        }
        Keys keys = Keys.read(files);
        checkDates(keys.doors());
        LoadedKeys next = LoadedKeys.of(hash, keys, contexts);
        // First the policy, because whoever sees the new hash takes the doors to be closed.
        enforce(keys.policy());
        now = next;
        LOG.info("loaded the keys {}: {}", hash, keys.policy().text().strip());
    }

    private void checkDates(@Nullable Credential next) {
        Instant time = Instant.now();
        Credential former = now.keys().doors();
        String invalid = next == null ? null : whyInvalid(next, time);
        if (invalid != null && former != null && whyInvalid(former, time) == null) {
            throw new InvalidKeys(invalid);
        }
        if (invalid != null) {
            LOG.warn("{}, so clients will refuse it", invalid);
        }
    }

    private static @Nullable String whyInvalid(Credential doors, Instant time) {
        try {
            doors.requireValid(time);
            return null;
        } catch (InvalidKeys invalid) {
            return "tls.crt: " + invalid.getMessage();
        }
    }

    /** A stream's channel may be between two event loops. Then it is closed at the next reading. */
    private static void close(Channel channel) {
        channel.eventLoop().execute(() -> {
            if (channel.isRegistered()) {
                var _ = channel.pipeline().firstContext().close();
            }
        });
    }

    /** Notes which key a connection with another node uses, until it closes. */
    public void track(Channel channel, String keyName) {
        keyNames.put(channel, keyName);
        channel.closeFuture().addListener(gone -> keyNames.remove(channel));
    }

    /** Whether this connection is open, and not on the key in use. */
    public boolean isBehind(Channel channel) {
        String name = keyNames.get(channel);
        return name != null && !name.equals(now.usedName());
    }

    /** How many connections with other nodes are not on the key in use. */
    public long linksBehind() {
        return keyNames.keySet().stream().filter(this::isBehind).count();
    }
}
