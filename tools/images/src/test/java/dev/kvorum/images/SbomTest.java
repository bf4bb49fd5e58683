package dev.kvorum.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SbomTest {

    private static final String OF_MAVEN = """
            {"bomFormat": "CycloneDX", "specVersion": "1.6", "metadata": {"component": {"bom-ref": "release"}},
             "components": [{"bom-ref": "jar", "type": "library", "name": "jar"}],
             "dependencies": [{"ref": "release", "dependsOn": ["jar"]}]}
            """;

    private static final String CPP =
            "pkg:deb/debian/libstdc%2B%2B6@1:14.2~rc%2Bb1?arch=ARCH&distro=debian-13.1&upstream=gcc-14%401:14.2~rc";
    private static final String CAS = "pkg:deb/debian/ca-certificates@2025?arch=all&distro=debian-13.1";
    private static final String JAVA = "pkg:generic/openjdk@25.0.1?arch=ARCH";

    private final Path directory;
    private final Path list;
    private final Path out;

    SbomTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        list = Files.writeString(directory.resolve("bom.json"), OF_MAVEN);
        out = directory.resolve("out.json");
    }

    @Test
    void eachImageHasItsSystemPackagesAndRuntimeAndWhatTheyShareIsListedOnce() throws Exception {
        List<Path> images = List.of(
                image(Program.KV_NODE, Machine.AMD64),
                image(Program.KV_NODE, Machine.ARM64),
                image(Program.OPERATOR, Machine.ARM64));
        Sbom.write(list, images, out);

        JsonNode bom = new ObjectMapper().readTree(out.toFile());
        List<String> containers = List.of(
                "kvorum/kv-node:4.5 linux/amd64", "kvorum/kv-node:4.5 linux/arm64", "kvorum/operator:4.5 linux/arm64");
        assertThat(dependencies(bom, "release")).hasSize(4).contains("jar").containsAll(containers);
        for (String container : containers) {
            String arch = container.substring(container.lastIndexOf('/') + 1);
            assertThat(dependencies(bom, container))
                    .containsExactly("debian-13.1", CAS, CPP.replace("ARCH", arch), JAVA.replace("ARCH", arch));
        }
        assertThat(bom.get("components").findValuesAsText("bom-ref"))
                .doesNotHaveDuplicates()
                .hasSize(10)
                .contains("jar");
        assertThat(bom.get("components").findValuesAsText("purl")).hasSize(5).contains(CAS);
        assertThat(bom.get("components").findValuesAsText("type")).containsOnlyOnce("operating-system");
    }

    @Test
    void wrongFilesAreNamed() throws Exception {
        Path image = image(Program.KV_NODE, Machine.AMD64);
        assertThatThrownBy(() -> Sbom.write(list, List.of(directory.resolve("no.tar")), out))
                .hasMessageEndingWith("no.tar is not an image that ./kvorum images has built: it does not exist");
        assertThatThrownBy(() -> Sbom.write(list, List.of(list), out)).hasMessageContaining("bom.json is not an image");
        assertThatThrownBy(() -> Sbom.write(image, List.of(image), out)).hasMessageStartingWith("cannot read " + image);
        Files.writeString(list, "{}");
        assertThatThrownBy(() -> Sbom.write(list, List.of(image), out)).hasMessageEndingWith("is not a CycloneDX file");
        assertThat(out).doesNotExist();
    }

    private static List<String> dependencies(JsonNode bom, String reference) {
        return bom.get("dependencies").findParents("ref").stream()
                .filter(each -> each.get("ref").asText().equals(reference))
                .flatMap(each -> StreamSupport.stream(each.get("dependsOn").spliterator(), false))
                .map(JsonNode::asText)
                .toList();
    }

    /** Writes a real archive of unpacked packages that have only the files which describe them. */
    private Path image(Program program, Machine machine) throws Exception {
        Tree work = Tree.fresh(directory.resolve(program + "-" + machine));
        var files = new Tree(work.directory("/package"));
        files.write(DebianFiles.OS_RELEASE, "PRETTY_NAME=\"Debian GNU/Linux 13\"\nVERSION_ID=\"13\"\nID=debian\n");
        files.write(DebianFiles.DEBIAN_VERSION, "13.1\n");
        files.write("/usr/lib/" + machine.triplet() + "/" + machine.loaderName(), "");
        var cpp = new Control("Package: libstdc++6\nSource: gcc-14 (1:14.2~rc)\nVersion: 1:14.2~rc+b1\nArchitecture: "
                + machine.architecture() + "\n");
        var cas = new Control("Package: ca-certificates\nVersion: 2025\nArchitecture: all\n");
        var layer = new Tree(work.directory("/layer"));
        new DebianFiles(machine, List.of(new DebianPackage(cpp, files), new DebianPackage(cas, files))).into(layer);
        layer.write(ImageContent.JAVA_RELEASE, "JAVA_VERSION=\"25.0.1\"\n");
        Path tar = work.at("/image.tar");
        new ImageTar(machine, work.at("/jib"))
                .write(program, new ProgramFiles(tar, List.of(), "4.5"), List.of(layer), tar);
        return tar;
    }
}
