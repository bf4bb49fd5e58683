package dev.kvorum.e2e;

import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Minio;
import java.io.IOException;
import java.nio.file.Path;

/** An S3 server at this computer's address in the pods' network, and the fields with which a cluster uses it. */
final class S3Server implements AutoCloseable {

    /** The Secrets that {@link #store} names, with made-up keys. */
    static final String SECRETS = """
            apiVersion: v1
            kind: Secret
            metadata: {name: s3-keys}
            stringData: {AWS_ACCESS_KEY_ID: %s, AWS_SECRET_ACCESS_KEY: %s}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: backup-key}
            stringData: {current: "%s"}
            """.formatted(Minio.ACCESS_KEY_ID, Minio.SECRET_ACCESS_KEY, "5a".repeat(32));

    private final Minio server;

    S3Server(Path directory, Ground ground) throws IOException {
        this(
                directory,
                ground.read("{.items[*].status.podIP}", "pods", "-n", "kvorum-system")
                        .strip()
                        .split(" ", -1)[0]);
    }

    S3Server(Path directory, String podAddress) throws IOException {
        server = new Minio(directory, Node.addressOfTestsFor(podAddress));
    }

    /** The value of {@code spec.backup.store}, as JSON with single quotes. */
    String store() {
        return "{'encryptionSecret': 'backup-key', 's3': " + s3() + "}";
    }

    /** The value of the store's field {@code s3}, which is also valid YAML. */
    String s3() {
        return """
                {'bucket': '%s', 'region': 'us-east-1', 'endpoint': 'http://%s', 'pathStyle': true, \
                'credentialsSecret': 's3-keys'}""".formatted(Minio.BUCKET, server.address());
    }

    /** The directory with the bucket's objects. */
    Path objects() {
        return server.objects();
    }

    long pid() {
        return server.pid();
    }

    void startAgain() {
        server.startAgain();
    }

    void kill() {
        server.kill();
    }

    @Override
    public void close() {
        kill();
    }
}
