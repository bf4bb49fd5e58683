package dev.kvorum.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code tools/site} with the project's settings on a small manual, and plants one fault at a time. */
@Tag("long")
class SiteIT {

    /** The first run installs MkDocs. */
    private static final long LIMIT_S = 300;

    @TempDir
    private Path checkout;

    private String output = "";

    @BeforeEach
    void writeASmallManual() throws IOException, InterruptedException {
        String python = "python3 -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 15))'";
        assumeThat(run(Map.of(), "sh", "-c", python))
                .as("Python 3.15 or newer is installed, with venv")
                .isZero();
        Path real = Tree.root();
        Files.createDirectories(checkout.resolve("tools"));
        Files.copy(real.resolve("tools/site"), checkout.resolve("tools/site"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(checkout.resolve("tools/manual"), real.resolve("tools/manual"));
        Files.createSymbolicLink(checkout.resolve(".tools"), Files.createDirectories(real.resolve(".tools")));
        Files.copy(real.resolve("mkdocs.yml"), checkout.resolve("project.yml"));
        write("mkdocs.yml", "INHERIT: project.yml\nnav: [README.md, start.md, internals/ring.md, changelog.md]\n");
        write("CHANGELOG.md", "# Changelog\n\n## 1.2.0\n\n[Start](docs/start.md)\n");
        write("examples/one.yaml", "replicas: 3\n");
        write("docs/README.md", "# Manual\n");
        write("docs/start.md", "# Start\n");
        write("docs/internals/ring.md", "# The ring\n");
    }

    /** JUnit warns of each link that leads out of its directory. */
    @AfterEach
    void removeLinks() throws IOException {
        Files.deleteIfExists(checkout.resolve("tools/manual"));
        Files.deleteIfExists(checkout.resolve(".tools"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            docs/start.md; [a](gone.md);                   docs/start.md: the link to gone.md leads nowhere
            docs/start.md; [a](../examples/gone.yaml);     the link to ../examples/gone.yaml leads nowhere
            docs/start.md; [a](changelog.md);              the link to changelog.md leads nowhere
            docs/start.md; ![a](gone.png);                 the link to gone.png leads nowhere
            docs/start.md; [a](#gone);                     there is no such anchor on this page
            docs/start.md; [a](../CHANGELOG.md#gone);      does not contain an anchor
            CHANGELOG.md;  [a](docs/start.md#gone);        does not contain an anchor
            docs/new.md;   Text;                           - new.md
            docs/start.md; Give it <name> first.;          GitHub takes <name> for HTML
            docs/start.md; | a |\\n|---|\\n| `b|c` |;      this row has too many cells
            """)
    void aFaultFailsTheBuild(String page, String text, String message) throws IOException, InterruptedException {
        write(page, "# Title\n\n" + text.translateEscapes() + "\n");

        assertThat(build(Map.of())).as(output).isEqualTo(1);
        assertThat(output).contains(message, "Aborted with 1 warnings");
    }

    @Test
    void pagesLookAsOnGitHubAndHaveItsAnchors() throws IOException, InterruptedException {
        write("docs/start.md", """
                # Start
                ## `SET` & `GET`, 1.5 times
                ## Twice
                ## Twice
                [a](#set--get-15-times) [b](#twice-1) [c](../CHANGELOG.md#120), with {tag} and `<name>`:
                - outer
                  - inner

                | values |
                |---|
                | `on\\|off` |
                """);

        assertThat(build(Map.of())).as(output).isZero();
        assertThat(site("start/index.html"))
                .contains("{tag}", "<code>&lt;name&gt;</code>", "<td><code>on|off</code></td>")
                .containsIgnoringWhitespaces("<li>outer<ul><li>inner</li></ul></li>");
    }

    @Test
    void theSiteServesWhatItLinksToAndLoadsNothingFromElsewhere() throws IOException, InterruptedException {
        write("docs/start.md", "# Start\n\n[a](../examples/one.yaml) [b](../examples) `oci://$REGISTRY/charts`\n");

        assertThat(build(Map.of())).as(output).isZero();
        assertThat(site("start/index.html"))
                .contains("href=\"../source/examples/one.yaml/\"", "href=\"../source/examples/\"", "$REGISTRY")
                .doesNotContain("title=\"Repository\"")
                .doesNotContainPattern("<(link|script|img)[^>]*//");
        assertThat(site("source/examples/one.yaml/index.html")).contains("../../../files/examples/one.yaml");
        assertThat(site("source/examples/index.html")).contains("<code>one.yaml</code>");
        assertThat(site("files/examples/one.yaml")).isEqualTo("replicas: 3\n");
        assertThat(site("search/search_index.json"))
                .containsPattern("\"location\":\"start/\"[^}]*\"boost\":1}")
                .containsPattern("\"location\":\"internals/ring/\"[^}]*\"boost\":0[.]");
    }

    @Test
    void theEnvironmentNamesTheRegistryAndTheRepository() throws IOException, InterruptedException {
        write("docs/start.md", "# Start\n\n```sh\nhelm install a oci://$REGISTRY/charts/a\n```\n");
        Map<String, String> release = Map.of(
                "REGISTRY", "registry.example.com/shop/",
                "GITHUB_SERVER_URL", "https://git.example.com",
                "GITHUB_REPOSITORY", "shop/store");

        assertThat(build(release)).as(output).isZero();
        assertThat(site("start/index.html"))
                .contains("oci://registry.example.com/shop/charts/a", "href=\"https://git.example.com/shop/store\"");
    }

    @ParameterizedTest
    @CsvSource({"https://ada:secret@git.example.com/shop/store.git", "git@git.example.com:shop/store.git"})
    void theGitRemoteNamesTheRepositoryWithoutItsCredentials(String remote) throws IOException, InterruptedException {
        assertThat(run(Map.of(), "git", "init")).isZero();
        assertThat(run(Map.of(), "git", "remote", "add", "origin", remote)).isZero();

        assertThat(build(Map.of())).as(output).isZero();
        assertThat(site("index.html")).contains("href=\"https://git.example.com/shop/store\"");
    }

    @Test
    void aRunWaitsForAnotherInTheSameCheckout() throws IOException, InterruptedException {
        String whileLocked = """
                exec 8>.tools/site.lock
                python3 -c 'import fcntl; fcntl.flock(8, fcntl.LOCK_EX)'
                tools/site 2>&1 8>&- | {
                  read -r first
                  echo "$first"
                  python3 -c 'import fcntl; fcntl.flock(8, fcntl.LOCK_UN)'
                  cat
                }
                """;

        run(Map.of(), "sh", "-c", whileLocked);

        assertThat(output).startsWith("site: waiting for another run").contains("Documentation built");
    }

    private int build(Map<String, String> variables) throws IOException, InterruptedException {
        return run(variables, checkout.resolve("tools/site").toString());
    }

    private int run(Map<String, String> variables, String... command) throws IOException, InterruptedException {
        Path log = checkout.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeAll(List.of("REGISTRY", "SITE_URL", "GITHUB_REPOSITORY"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        if (!process.waitFor(LIMIT_S, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IllegalStateException("no end within " + LIMIT_S + " s:\n" + Files.readString(log));
        }
        output = Files.readString(log);
        return process.exitValue();
    }

    private String site(String path) throws IOException {
        return Files.readString(checkout.resolve("target/site").resolve(path));
    }

    private void write(String path, String text) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
