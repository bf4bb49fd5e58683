package dev.kvorum.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A real S3 server with one bucket, which listens only at the given address and on loopback.
 *
 * <p>Backups rely on S3's guarantee that an object is listed and read whole once its upload has been acknowledged.
 * MinIO gives it. {@code rclone serve s3} does not: after concurrent uploads into a new directory, it may show an
 * object cut short for minutes.
 */
public final class Minio implements AutoCloseable {

    public static final String BUCKET = "backups";
    public static final String ACCESS_KEY_ID = "tester";
    public static final String SECRET_ACCESS_KEY = "made-up-too";

    private static final Map<String, String> SETTINGS = Map.of(
            "MINIO_ROOT_USER", ACCESS_KEY_ID,
            "MINIO_ROOT_PASSWORD", SECRET_ACCESS_KEY,
            "MINIO_UPDATE", "off",
            "MINIO_BROWSER", "off",
            "MINIO_SCANNER_SPEED", "slowest");

    private final Path directory;
    private final String host;
    private final int port;
    private ServerProcess server;

    /** It serves HTTPS if the directory has {@code certs/public.crt} and {@code certs/private.key}. */
    public Minio(Path directory, InetAddress address) throws IOException {
        this.directory = directory;
        this.host = address.getHostAddress();
        Files.createDirectories(objects());
        try (ServerSocket free = new ServerSocket(0, 0, address)) {
            port = free.getLocalPort();
        }
        server = start();
    }

    public static boolean isInstalled() {
        return Shell.has("minio");
    }

    /** The host and port. */
    public String address() {
        return host + ":" + port;
    }

    /** The bucket's directory. Each object is a directory below it, in a format of MinIO's own. */
    public Path objects() {
        return directory.resolve("data").resolve(BUCKET);
    }

    public long pid() {
        return server.process().pid();
    }

    /** Starts a server that was killed, on the same port and with the same objects. */
    public void startAgain() {
        server = start();
    }

    private ServerProcess start() {
        Shell command = Shell.of("minio", "server", "data", "--address", address(), "--certs-dir", "certs")
                .environment(SETTINGS)
                .in(directory);
        ServerProcess started = ServerProcess.start("MinIO", command.builder(), host, directory.resolve("minio.log"));
        try {
            // The port opens earlier, but answers 503 until this line is written.
            started.await(Duration.ofMinutes(1), () -> started.output().contains("API: http"));
        } catch (IllegalStateException failure) {
            started.close();
            throw failure;
        }
        return started;
    }

    public void kill() {
        server.close();
    }

    @Override
    public void close() {
        kill();
    }
}
