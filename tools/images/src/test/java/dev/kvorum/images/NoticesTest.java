package dev.kvorum.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoticesTest {

    private static final String LIST = """
            <bom xmlns="http://cyclonedx.org/schema/bom/1.6">
              <metadata><component><group>a.b</group><name>plugin</name><version>1</version></component></metadata>
              <components>
                <component><group>dev.kvorum</group><name>kvorum-core</name><version>9</version></component>
                <component>
                  <group>a.b</group><name>store</name><version>1.2</version>
                  <licenses>
                    <license><id>Apache-2.0</id></license>
                    <license><name>Own terms</name><url>https://example.org/terms</url></license>
                  </licenses>
                </component>
                <component>
                  <group>a.b</group><name>log</name><version>3</version>
                  <licenses><expression>(MIT OR EPL-2.0)</expression></licenses>
                </component>
                <component><group>a.b</group><name>silent</name><version>4</version></component>
              </components>
            </bom>
            """;

    @TempDir
    Path directory;

    @Test
    void everyLibraryIsListedWithItsLicensesAndEachShippedTextStandsOnce() throws IOException {
        String notices = Notices.of(
                Files.writeString(directory.resolve("bom.xml"), LIST),
                List.of(
                        jar("store-1.2-linux.jar", "META-INF/LICENSE.txt", "Shared terms\r\n"),
                        jar("a.b.log-3.jar", "META-INF/license/LICENSE.ssl.txt", "Shared terms"),
                        jar("added-5.jar", "META-INF/COPYRIGHT", "Copyright of the added"),
                        jar("kvorum-core-9.jar", "dev/Notice.class", "bytecode")));

        assertThat(notices.lines())
                .contains(
                        "a.b:store 1.2: Apache-2.0; Own terms https://example.org/terms",
                        "a.b:log 3: (MIT OR EPL-2.0)",
                        "a.b:silent 4: declares no license",
                        "added-5.jar",
                        "store-1.2-linux.jar: META-INF/LICENSE.txt",
                        "a.b.log-3.jar: META-INF/license/LICENSE.ssl.txt",
                        "Copyright of the added")
                .doesNotContain("store-1.2-linux.jar", "a.b.log-3.jar");
        assertThat(notices)
                .containsOnlyOnce("Shared terms")
                .contains("openjdk-25-jdk-headless", "libjemalloc2", "runtime/debian/licenses/PACKAGE")
                .doesNotContain("plugin", "kvorum-core", "bytecode");
    }

    @Test
    void aListWithoutComponentsFailsTheRelease() throws IOException {
        Path list = Files.writeString(directory.resolve("bom.xml"), "<bom/>");
        assertThatThrownBy(() -> Notices.of(list, List.of())).hasMessageContaining("lists no components");
    }

    private Path jar(String name, String entry, String text) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(directory.resolve(name)))) {
            zip.putNextEntry(new ZipEntry(entry));
            zip.write(text.getBytes(UTF_8));
        }
        return directory.resolve(name);
    }
}
