package dev.kvorum.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.tidy.FakeMachine.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the options of {@code ./kvorum release}. The scripts that pack and push only print their arguments here. */
class ReleasingTest {

    private static final String REPOSITORY = "https://git.example.org/Acme/kvorum";

    private final Path directory;
    private final FakeMachine machine;

    ReleasingTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.machine = new FakeMachine(directory);
        Path checkout = machine.checkout();
        Files.writeString(checkout.resolve("pom.xml"), FakeMachine.POM.replace("kv-node/sim", "tools/images"));
        FakeMachine.script(checkout.resolve("tools/release"), "#!/bin/sh\necho \"pack $1|$2|$3|$4|\"");
        FakeMachine.script(checkout.resolve("tools/publish"), "#!/bin/sh\necho \"publish $*\"; exit ${REFUSAL:-0}");
        machine.program("jq", "");
        machine.program("crane", "");
    }

    @Test
    void withoutOptionsItBuildsForThisMachineAndSaysWhatIsLeftOut() throws Exception {
        machine.remove("jq", "crane");
        assertThat(run("release").said())
                .contains("no krew manifest", "pack 9.9|amd64|||")
                .doesNotContain("publish");

        machine.program("uname", "echo aarch64");
        assertThat(run("release").said()).contains("pack 9.9|arm64|||");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            example.org/acme/kvorum         | example.org/acme/kvorum
            ' HTTPS://Example.org/Acme-Co/ ' | example.org/acme-co
            oci://example.org:5000/a_b//    | example.org:5000/a_b
            localhost:5001                  | localhost:5001
            """)
    void aRegistryMeansBothArchitecturesUnderItsCleanName(String given, String clean) throws Exception {
        assertThat(run("release", "--registry", given).said())
                .contains("pack 9.9|amd64 arm64|" + clean + "||")
                .doesNotContain("publish");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --registry acme/kvorum               | does not begin with a host
            --registry example.org/acme:0.4.0    | has a tag
            --registry example.org:70000/acme    | port from 1 to 65535
            --registry example.org:/acme         | port from 1 to 65535
            --registry example.org//acme         | invalid path
            --registry example.org/a&b           | invalid path
            --registry example.org/café          | invalid path
            --registry ex_ample.org/acme         | DNS name
            --registry ftp://example.org/acme    | unknown scheme
            --registry me:secret@example.org/a   | docker login
            --registry                           | --registry needs a value
            --registry=                          | --registry needs a value
            --registry --push                    | --registry needs a value
            --push                               | --push needs --registry
            --arch riscv64                       | amd64, arm64 or all
            --repository acme/kvorum             | https://HOST/OWNER/NAME
            --repository https://me:secret@x/<a> | https://HOST/OWNER/NAME
            --sign                               | unknown option '--sign'
            """)
    void aWrongOptionIsRefusedBeforeTheBuild(String options, String cause) throws Exception {
        Outcome outcome = run(("release " + options).split(" ", -1));

        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.said()).contains(cause).doesNotContain("secret");
        assertThat(directory.resolve("maven-calls")).doesNotExist();
    }

    @Test
    void theRegistryIsCheckedBeforeTheBuildAndGetsThePushAfterIt() throws Exception {
        String[] command = {"release", "--push", "--registry=example.org/acme", "--arch=aarch64"};
        assertThat(machine.run(Map.of("REFUSAL", "1"), command).code()).isEqualTo(1);
        assertThat(directory.resolve("maven-calls")).doesNotExist();

        assertThat(run(command).said())
                .containsSubsequence("publish check example.org/acme 9.9", "pack 9.9|arm64|", "publish push");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                REPOSITORY + ".git",
                "https://me:secret@git.example.org/Acme/kvorum/",
                "git@git.example.org:Acme/kvorum.git",
                "ssh://git@git.example.org:2222/Acme/kvorum.git",
                "git.example.org/Acme/kvorum"
            })
    void theRemoteNamesTheRepositoryWithoutItsLogin(String remote) throws Exception {
        withRemote(remote);

        assertThat(run("release").said()).contains("|" + REPOSITORY + "|").doesNotContain("secret", "No repository");
    }

    @Test
    void aRemoteOnDiskIsNoRepository() throws Exception {
        for (String remote : List.of("/srv/git/kvorum.git", "../mirror/acme/kvorum", "file:///srv/git/kvorum")) {
            withRemote(remote);
            assertThat(run("release").said()).contains("No repository", "pack 9.9|amd64|||");
        }
    }

    @Test
    void theOptionComesBeforeGitHubsVariablesAndThoseBeforeTheRemote() throws Exception {
        withRemote("git@other.example.org:fork/kvorum.git");
        var variables = Map.of("GITHUB_SERVER_URL", "https://git.example.org", "GITHUB_REPOSITORY", "Acme/kvorum");

        assertThat(machine.run(variables, "release").said()).contains("|" + REPOSITORY + "|");
        assertThat(machine.run(variables, "release", "--repository", REPOSITORY + "2")
                        .said())
                .contains("|" + REPOSITORY + "2|");
    }

    @Test
    void completionOffersTheOptionsOfTheHelp() throws Exception {
        Files.writeString(machine.checkout().resolve("pom.xml"), FakeMachine.POM.replace("kv-node/sim", "cli"));

        assertThat(run("completion", "bash").said())
                .contains(":release) words=\" --registry --push --arch --repository\"", ":site) words=\" --serve\"");
        assertThat(run("completion", "kubectl").said()).doesNotContain("--registry");
    }

    private void withRemote(String remote) throws IOException {
        Files.createDirectories(machine.checkout().resolve(".git"));
        machine.program("git", "echo '" + remote + "'");
    }

    private Outcome run(String... arguments) throws Exception {
        return machine.run(Map.of(), arguments);
    }
}
