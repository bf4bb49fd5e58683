package dev.kvorum.server.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An S3 server on loopback that shows a directory as the bucket {@code b}, and refuses some methods. */
final class RefusingS3 implements AutoCloseable {

    /** The paths that clients have asked to delete. */
    final List<String> deletions = new CopyOnWriteArrayList<>();

    /** The paths that clients may write even so. */
    volatile Predicate<String> writable = _ -> false;

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    private final Path directory;

    RefusingS3(Path directory, String methods, int status, String code) throws IOException {
        this.directory = directory;
        server.createContext("/", call -> {
            byte[] body = call.getRequestBody().readAllBytes();
            String path = call.getRequestURI().getPath();
            if (call.getRequestMethod().equals("PUT") && writable.test(path)) {
                Path file = directory.resolve(path.substring("/b/".length()));
                Files.createDirectories(file.getParent());
                Files.move(Files.write(directory.resolveSibling("upload"), body), file, StandardCopyOption.ATOMIC_MOVE);
                answer(call, 200, "");
            } else if (call.getRequestMethod().equals("DELETE")) {
                deletions.add(path);
                answer(call, 200, "");
            } else if (methods.contains(call.getRequestMethod())) {
                answer(call, status, "<Error><Code>" + code + "</Code></Error>");
            } else {
                read(call);
            }
        });
        server.start();
    }

    /** For {@code backup.yaml}. */
    String settings() {
        return "bucket: b\npathStyle: true\nendpoint: http://127.0.0.1:"
                + server.getAddress().getPort();
    }

    private void read(HttpExchange call) throws IOException {
        String query = call.getRequestURI().getQuery();
        Path file = directory.resolve(call.getRequestURI().getPath().replaceFirst("/b/?", ""));
        if (query != null) {
            answer(call, 200, listing(query.replaceAll(".*prefix=?([^&]*).*", "$1")));
        } else if (Files.exists(file)) {
            answer(call, 200, Files.readString(file, StandardCharsets.ISO_8859_1));
        } else {
            answer(call, 404, "<Error><Code>NoSuchKey</Code></Error>");
        }
    }

    private String listing(String prefix) {
        return Stream.ofNullable(directory.resolve(prefix).toFile().listFiles())
                .flatMap(Stream::of)
                .map(file -> file.isDirectory()
                        ? "<CommonPrefixes><Prefix>" + prefix + file.getName() + "/</Prefix></CommonPrefixes>"
                        : "<Contents><Key>" + prefix + file.getName() + "</Key><Size>" + file.length()
                                + "</Size></Contents>")
                .collect(Collectors.joining("", "<ListBucketResult><Name>b</Name>", "</ListBucketResult>"));
    }

    private static void answer(HttpExchange call, int status, String body) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            call.getResponseBody().write(body.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
