package dev.kvorum.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarFile;

/**
 * What the archive of an image says about the software in it.
 *
 * @param configuration the image's configuration, with its architecture and labels
 * @param files the text of the files that describe the distribution, its packages and the Java runtime, by path
 */
record ImageContent(JsonNode configuration, SortedMap<String, String> files) {

    static final String JAVA_RELEASE = JavaRuntime.HOME + "/release";

    private static final List<String> REQUIRED =
            List.of(DebianFiles.OS_RELEASE, DebianFiles.DEBIAN_VERSION, JAVA_RELEASE);

    static ImageContent read(Path archive) throws BuildFailedException {
        var json = new ObjectMapper();
        try (var tar = new TarFile(archive)) {
            JsonNode manifest = json.readTree(open(tar, "manifest.json")).path(0);
            SortedMap<String, String> files = new TreeMap<>();
            for (JsonNode layer : manifest.path("Layers")) {
                readLayer(open(tar, layer.asText()), files);
            }
            for (String file : REQUIRED) {
                if (!files.containsKey(file)) {
                    throw new IOException("it has no " + file);
                }
            }
            return new ImageContent(
                    json.readTree(open(tar, manifest.path("Config").asText())), files);
        } catch (IOException e) {
            String cause = Files.exists(archive) ? e.getMessage() : "it does not exist";
            throw new BuildFailedException(archive + " is not an image that ./kvorum images has built: " + cause);
        }
    }

    private static InputStream open(TarFile tar, String name) throws IOException {
        return tar.getInputStream(tar.getEntries().stream()
                .filter(entry -> entry.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("it has no " + name)));
    }

    private static void readLayer(InputStream packed, Map<String, String> files) throws IOException {
        try (var layer = new TarArchiveInputStream(new GZIPInputStream(packed, 1 << 16))) {
            for (TarArchiveEntry entry = layer.getNextEntry(); entry != null; entry = layer.getNextEntry()) {
                String path = "/" + entry.getName();
                if (entry.isFile() && (REQUIRED.contains(path) || isRecord(path))) {
                    files.put(path, new String(layer.readAllBytes(), UTF_8));
                }
            }
        }
    }

    private static boolean isRecord(String path) {
        return path.startsWith(DebianPackage.RECORDS + "/");
    }

    String architecture() {
        return configuration.path("architecture").asText();
    }

    /** The value of the label {@code org.opencontainers.image.NAME}. */
    String label(String name) {
        return configuration
                .at("/config/Labels/org.opencontainers.image." + name)
                .asText();
    }

    String debianVersion() {
        return files.getOrDefault(DebianFiles.DEBIAN_VERSION, "").strip();
    }

    List<Control> packages() {
        return files.entrySet().stream()
                .filter(file -> isRecord(file.getKey()))
                .map(file -> new Control(file.getValue()))
                .toList();
    }

    /** A value from a file with lines of the form {@code NAME="value"}. */
    String variable(String file, String name) {
        return files.getOrDefault(file, "")
                .lines()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1).replace("\"", ""))
                .findFirst()
                .orElse("");
    }
}
