package dev.kvorum.e2e;

import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;

/** Runs rclone as an S3 server with one bucket. It listens only on this computer's address in the pods' network. */
final class S3Server implements AutoCloseable {

    /** The Secrets that {@link #store} names, with made-up keys. */
    static final String SECRETS = """
            apiVersion: v1
            kind: Secret
            metadata: {name: s3-keys}
            stringData: {AWS_ACCESS_KEY_ID: made-up, AWS_SECRET_ACCESS_KEY: made-up-too}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: backup-key}
            stringData: {current: "%s"}
            """.formatted("5a".repeat(32));

    private final Path directory;
    private final InetAddress address;
    private final int port;
    private Process process;

    S3Server(Path directory, Ground ground) throws IOException {
        this(
                directory,
                ground.read("{.items[*].status.podIP}", "pods", "-n", "kvorum-system")
                        .strip()
                        .split(" ", -1)[0]);
    }

    S3Server(Path directory, String podAddress) throws IOException {
        this.directory = directory;
        Files.createDirectories(objects());
        address = Node.addressOfTestsFor(podAddress);
        try (ServerSocket free = new ServerSocket(0, 0, address)) {
            port = free.getLocalPort();
        }
        process = start();
    }

    /** The value of {@code spec.backup.store}, as JSON with single quotes. */
    String store() {
        return "{'encryptionSecret': 'backup-key', 's3': " + s3() + "}";
    }

    /** The value of the store's field {@code s3}, which is also valid YAML. */
    String s3() {
        return """
                {'bucket': 'backups', 'region': 'us-east-1', 'endpoint': 'http://%s', 'pathStyle': true, \
                'credentialsSecret': 's3-keys'}""".formatted(endpoint());
    }

    /** The directory with the bucket's objects. */
    Path objects() {
        return directory.resolve("backups");
    }

    long pid() {
        return process.pid();
    }

    private String endpoint() {
        return address.getHostAddress() + ":" + port;
    }

    void startAgain() throws IOException {
        process = start();
    }

    private Process start() throws IOException {
        // With ETags, rclone would hash every listed file, which takes CPU time from the clients of a soak.
        String key = "--auth-key=made-up,made-up-too";
        Process started = Shell.of("rclone", "serve", "s3", ".", "--etag-hash=", "--addr=" + endpoint(), key)
                .in(directory)
                .start(Shell.NOWHERE);
        Awaitility.await("rclone listens")
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> new Socket(address, port).close());
        return started;
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
