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

/** Tests how {@code ./kvorum} gets missing programs, with fake package managers. */
class FetchingTest {

    /** Installs every program, whatever is asked for. {@code FAULT} runs when the files are there. */
    private static final String CONDA = """
            echo "$*" >>"${0%/*}/../fetches"
            mkdir -p "$5/bin"
            cp "${0%/*}/../old-maven" "$5/bin/mvn"
            for name in javac java kubectl helm shellcheck; do
              printf '#!/bin/sh\\necho javac 25.0.1, fetched %s "$@"\\n' $name >"$5/bin/$name"
              chmod +x "$5/bin/$name"
            done
            eval "${FAULT:-}"
            """;

    /** Can do nothing but unpack a newer Maven. */
    private static final String OLD_MAVEN = """
            #!/bin/sh
            case $* in
              -v) echo Apache Maven 3.9.16 ;;
              *:unpack*:apache-maven:3.10.3:*)
                mkdir -p apache-maven-3.10.3/bin && cd apache-maven-3.10.3/bin
                printf '#!/bin/sh\\necho Apache Maven 3.10.3, fetched mvn "$@"\\n' >mvn && chmod +x mvn
                ;;
              *) exit 1 ;;
            esac
            """;

    /** Has package lists only after an update into a directory of the caller, and promtool only inside prometheus. */
    private static final String APT = """
            echo "$*" >>"${0%/*}/../fetches"
            case $* in
              '-c own.conf update -qq') touch lists/main ;;
              '-c own.conf download -qq prometheus') [ -f lists/main ] && touch prometheus.deb ;;
              *) exit 100 ;;
            esac
            """;

    private static final String DPKG = """
            mkdir -p "$3/usr/bin" "$3/opt"
            echo '#!/bin/sh' >"$3/opt/promtool"
            chmod +x "$3/opt/promtool"
            ln -s /opt/promtool "$3/usr/bin/promtool"
            """;

    private final Path directory;
    private final FakeMachine machine;
    private final Path own;

    FetchingTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.machine = new FakeMachine(directory);
        this.own = machine.checkout().resolve(".tools");
        machine.program("micromamba", CONDA);
        FakeMachine.script(directory.resolve("old-maven"), OLD_MAVEN);
    }

    @Test
    void aCommandFetchesOnlyWhatItNeedsAndOnlyOnce() throws Exception {
        machine.remove("mvn", "helm", "kubectl", "shellcheck");

        assertThat(run("help").code()).isZero();
        assertThat(directory.resolve("fetches")).doesNotExist();
        assertThat(run("sim").said()).containsSubsequence("Fetching Maven", "with micromamba into " + own, "Built");
        assertThat(fetches()).singleElement().asString().endsWith("-c conda-forge --no-deps maven=3.9");

        assertThat(run("test").said()).contains("fetched mvn", "all passed").doesNotContain("Fetching Maven");
        assertThat(fetches()).hasSize(4).allMatch(call -> call.contains(own + "/") && call.contains("--override-ch"));
        assertThat(run("test").said()).doesNotContain("Fetching");
    }

    @Test
    void oneTestFetchesOnlyWhatItsModuleNeeds() throws Exception {
        machine.remove("helm", "shellcheck");
        Path tests = Files.createDirectories(machine.checkout().resolve("tools/tidy/src/test/java"));
        Files.writeString(tests.resolve("RulesTest.java"), "");

        run("test", "RulesTest");
        assertThat(fetches()).singleElement().asString().contains("shellcheck=");
    }

    @Test
    void anOldJdkAndAnOldMavenAreLeftAloneAndNewOnesAreUsed() throws Exception {
        FakeMachine.script(directory.resolve("jdk/bin/javac"), "#!/bin/sh\necho javac 17.0.2\n");
        machine.maven("3.6.3");

        assertThat(run("sim").said()).containsSubsequence("Fetching JDK 25", "Fetching Maven", "fetched java");
        assertThat(Files.readAllLines(directory.resolve("maven-calls")))
                .singleElement()
                .asString()
                .contains(":unpack");
        assertThat(run("sim").said()).contains("fetched java").doesNotContain("Fetching");
    }

    @Test
    void anOldMavenFetchesTheNewOneWithoutAPackageManager() throws Exception {
        machine.remove("micromamba");
        FakeMachine.script(directory.resolve("bin/mvn"), OLD_MAVEN);

        assertThat(run("test").said()).containsSubsequence("Maven (3.10 or newer) with mvn", "fetched mvn");
        assertThat(run("test").said()).contains("fetched mvn").doesNotContain("Fetching");
    }

    @Test
    void anInterruptedFetchIsNeitherUsedNorKept() throws Exception {
        machine.remove("helm");
        assertThat(machine.run(Map.of("FAULT", "kill -9 $PPID"), "tools", "helm")
                        .code())
                .isEqualTo(137);
        assertThat(own.resolve("bin/helm")).doesNotExist();

        assertThat(run("tools", "helm").said()).contains("Fetching Helm").endsWith(own.resolve("bin") + "\n");
        assertThat(own.resolve("bin/helm")).isExecutable();
        assertThat(own.toFile().list())
                .filteredOn(name -> name.startsWith("helm."))
                .hasSize(1);
    }

    @Test
    void aptIsTriedWhenCondaFailsAndUnpacksWithListsOfItsOwn() throws Exception {
        machine.remove("shellcheck", "promtool");
        machine.program("apt-get", APT);
        machine.program("dpkg-deb", DPKG);

        Outcome outcome =
                machine.run(Map.of("FAULT", "echo no such package; exit 1"), "tools", "promtool", "shellcheck");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.said())
                .containsSubsequence("promtool with apt-get", "micromamba failed", "apt-get failed", "missing: shellc");
        assertThat(own.resolve("shellcheck-micromamba.log")).content().contains("no such package");
        assertThat(own.resolve("bin/promtool").toRealPath()).startsWith(own);
    }

    @Test
    void withFetchingOffOneCommandInstallsAllThatIsMissing() throws Exception {
        Files.delete(directory.resolve("jdk/bin/javac"));
        machine.remove("mvn", "helm");

        assertThat(machine.run(Map.of("KVORUM_FETCH", "off"), "test")).isEqualTo(new Outcome(1, """
                kvorum: missing: JDK 25, Maven (3.10 or newer), Helm. To install:
                  micromamba create -n kvorum -c conda-forge openjdk=25 kubernetes-helm=3.19 \
                && micromamba activate kvorum \
                # Download Maven from https://maven.apache.org/download.cgi
                """));
        assertThat(own).doesNotExist();
        assertThat(machine.run(Map.of("KVORUM_FETCH", "no"), "test").code()).isEqualTo(2);
    }

    @Test
    void theCommandIsThatOfTheMachinesOwnPackageManagerIfThatHasEverything() throws Exception {
        machine.remove("micromamba", "mvn", "helm", "promtool");
        machine.program("apt-cache", "echo Package: $2");
        assertThat(run("tools", "promtool").said()).endsWith("\n  sudo apt-get install promtool\n");
        assertThat(run("sim").said()).endsWith("\n  # Download Maven from https://maven.apache.org/download.cgi\n");
        assertThat(run("test").said()).contains("micromamba create", "kvorum && sudo apt-get install promtool # Down");

        machine.program("uname", "echo Darwin");
        assertThat(run("test").said()).endsWith("\n  brew install maven helm prometheus\n");
    }

    @Test
    void testsRunAlsoIfAProgramThatOnlySomeNeedCannotBeFetched() throws Exception {
        machine.remove("micromamba", "helm");

        Outcome outcome = run("test");
        assertThat(outcome.code()).isZero();
        assertThat(outcome.said()).containsSubsequence("missing: Helm", "will be skipped", "all passed");
    }

    @Test
    void nodesDoNotGetTheSettingBecauseTheyWouldRefuseIt() throws Exception {
        FakeMachine.script(
                directory.resolve("jdk/bin/java"), "#!/bin/sh\necho \"${KVORUM_FETCH-unset} $kvorum_fetch\"");

        assertThat(machine.run(Map.of("KVORUM_FETCH", "off"), "sim").said()).endsWith("unset off\n");
    }

    @Test
    void anUnknownProgramIsMisuse() throws Exception {
        assertThat(run("tools", "../helm").code()).isEqualTo(2);
        assertThat(own).doesNotExist();
    }

    private Outcome run(String... arguments) throws Exception {
        return machine.run(Map.of(), arguments);
    }

    private List<String> fetches() throws IOException {
        return Files.readAllLines(directory.resolve("fetches"));
    }
}
