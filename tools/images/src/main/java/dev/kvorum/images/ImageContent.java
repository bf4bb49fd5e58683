package dev.kvorum.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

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

    static ImageContent read(Path archive) throws BuildFailedException, IOException, InterruptedException {
        Path work = Files.createTempDirectory("kvorum-image");
        try {
            if (!Files.exists(archive)) {
                throw new BuildFailedException("it does not exist");
            }
            Tool.run(work, List.of("tar", "-xf", archive.toAbsolutePath().toString()));
            return readUnpacked(work);
        } catch (BuildFailedException | NoSuchFileException e) {
            String cause = e instanceof NoSuchFileException missing
                    ? "it lacks " + work.relativize(Path.of(missing.getFile()))
                    : e.getMessage();
            throw new BuildFailedException(archive + " is not an image that ./kvorum images has built: " + cause);
        } finally {
            Directories.delete(work);
        }
    }

    private static ImageContent readUnpacked(Path work) throws BuildFailedException, IOException, InterruptedException {
        var json = new ObjectMapper();
        JsonNode manifest =
                json.readTree(Files.readString(work.resolve("manifest.json"))).path(0);
        Tree root = Tree.fresh(work.resolve("root"));
        for (JsonNode layer : manifest.path("Layers")) {
            Tool.run(
                    root.root(),
                    List.of("tar", "-xzf", work.resolve(layer.asText()).toString()));
        }
        SortedMap<String, String> files = new TreeMap<>();
        for (String file : REQUIRED) {
            files.put(file, Files.readString(root.at(file)));
        }
        for (Path each : Tree.list(root.at(DebianPackage.RECORDS))) {
            files.put(DebianPackage.RECORDS + "/" + each.getFileName(), Files.readString(each));
        }
        return new ImageContent(
                json.readTree(
                        Files.readString(work.resolve(manifest.path("Config").asText()))),
                files);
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
