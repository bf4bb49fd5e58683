package dev.kvorum.tidy;

import static dev.kvorum.tidy.FakeMachine.script;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.tidy.FakeMachine.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the script {@code ./kvorum} with a fake Maven and a fake JDK, which only record their arguments. */
class LauncherTest {

    private static final String REPORT = "kv-node/core/target/surefire-reports/TEST-dev.RingTest.xml";
    private static final String STANDALONE = "-Dkvorum.local.name=standalone";

    private final Path directory;
    private final Path checkout;
    private final FakeMachine machine;

    LauncherTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.machine = new FakeMachine(directory);
        this.checkout = machine.checkout();
    }

    @Test
    void anUnknownCommandIsMisuseAndShowsTheUsage() throws Exception {
        Outcome outcome = run("frobnicate");
        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.said()).contains("unknown command 'frobnicate'").contains("Usage:");
    }

    @Test
    void noCommandIsMisuse() throws Exception {
        assertThat(run().code()).isEqualTo(2);
    }

    @Test
    void helpNamesEveryCommand() throws Exception {
        Outcome outcome = run("help");
        assertThat(outcome.code()).isZero();
        assertThat(outcome.said())
                .contains(
                        "up", "down", "status", "logs", "kubectl", "get", "put", "del", "test", "e2e", "sim", "bench");
    }

    @Test
    void whereNothingWasBuiltNothingRunsAndNobodyBuildsToSaySo() throws Exception {
        assertThat(run("status")).isEqualTo(new Outcome(1, "The local cluster is down: ./kvorum up starts it.\n"));
        assertThat(run("status", "--output", "json").said()).contains("\"ready\" : false", "\"processes\" : [ ]");
        assertThat(run("down")).isEqualTo(new Outcome(0, "Nothing was running.\n"));
        assertThat(run("get", "user:1").said()).contains("./kvorum up");
        assertThat(run("status", "--verbose").code()).isEqualTo(2);
        assertThat(directory.resolve("maven-calls")).doesNotExist();
    }

    /**
     * {@code ./kvorum status} must not rebuild an outdated jar. The running cluster was started from the old build
     * anyway, so a rebuild would only cost minutes.
     */
    @Test
    void staleBuildAnswersQuestionsToTheCluster() throws Exception {
        Files.createDirectories(checkout.resolve("tools/local/target"));
        Files.writeString(checkout.resolve("tools/local/target/kvorum-local-9.9.jar"), "");

        assertThat(run("status").said()).contains("kvorum-local-9.9.jar status");
        assertThat(directory.resolve("maven-calls")).doesNotExist();
    }

    @Test
    void theCommandGetsWhatConcernsNodesAndKeys() throws Exception {
        Files.createDirectories(checkout.resolve(".kvorum"));
        Files.writeString(
                Files.createDirectories(checkout.resolve("cli/target")).resolve("kvorum.jar"), "");

        assertThat(run("ring", "-o", "json").said()).contains("kvorum.jar ring -o json");
        assertThat(run("status", "demo").said()).contains("kvorum.jar status demo");
        assertThat(run("get", "a", "-u", "shop").said()).contains("kvorum.jar get a -u shop");
        assertThat(directory.resolve("maven-calls")).doesNotExist();
    }

    @Test
    void onMacOsTheLocalClusterIsRefusedBeforeAnyBuildAndTheStandaloneNodeIsNot() throws Exception {
        Files.writeString(checkout.resolve("pom.xml"), FakeMachine.POM.replace("kv-node/sim", "tools/local"));
        machine.program("uname", "echo Darwin");

        for (String command : List.of("up", "demo")) {
            Outcome outcome = run(command);
            assertThat(outcome.code()).isEqualTo(1);
            assertThat(outcome.said()).contains("only on Linux", "./kvorum up --standalone");
        }
        assertThat(directory.resolve("maven-calls")).doesNotExist();
        assertThat(run("up", "--standalone").said()).contains("kvorum-local-9.9.jar up --standalone");
    }

    @Test
    void commandsGoToTheStandaloneNodeOnlyWhileItRunsAndNoOtherClusterIsNamed() throws Exception {
        Path ports = Files.createDirectories(checkout.resolve(".kvorum")).resolve("standalone.ports");
        Files.writeString(ports, Integer.MAX_VALUE + " 1 2 3 4 5 6\n");
        machine.program("ps", "echo java " + STANDALONE);
        Files.writeString(
                Files.createDirectories(checkout.resolve("cli/target")).resolve("kvorum.jar"), "");

        assertThat(run("put", "web-server", "a --context").said())
                .contains("kvorum.jar --server http://127.0.0.1:1 --admin-server http://127.0.0.1:2 --resp-port 3 put");
        assertThat(run("get", "a", "--context=other").said()).contains("kvorum.jar get a");
        assertThat(run("up").said()).contains("the standalone node is running");

        machine.remove("ps");
        assertThat(run("get", "a").said()).contains("kvorum.jar get a").doesNotContain("not found");

        // After a reboot, another process may have the pid.
        Files.writeString(ports, ProcessHandle.current().pid() + " 1 2 3 4 5 6\n");
        assertThat(run("get", "a").said()).contains("kvorum.jar get a");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theStandaloneNodeIsFoundWithoutPs() throws Exception {
        Path ports = Files.createDirectories(checkout.resolve(".kvorum")).resolve("standalone.ports");
        Process node = new ProcessBuilder("/bin/sh", "-c", "read line", "java", STANDALONE).start();
        try {
            Files.writeString(ports, node.pid() + " 1 2 3 4 5 6\n");
            assertThat(run("up").said()).contains("the standalone node is running");
        } finally {
            node.destroy();
        }
    }

    @Test
    void everyCommandOfTheReferenceIsPassedOnAndInTheHelp() throws Exception {
        String reference = Files.readString(Tree.root().resolve("docs/reference/command.md"));
        List<String> commands = Pattern.compile("(?m)^\\| `([a-z]+)")
                .matcher(reference)
                .results()
                .map(row -> row.group(1))
                .distinct()
                .toList();
        assertThat(commands).contains("bucket", "ring");
        assertThat(run("help").said()).contains(commands);
        for (String command : commands) {
            assertThat(run(command).said()).doesNotContain("unknown command");
        }
    }

    @Test
    void afterAPullTheBuildOfTheFormerVersionAnswersAndStopsItsCluster() throws Exception {
        Files.writeString(checkout.resolve("pom.xml"), FakeMachine.POM.replace("kv-node/sim", "tools/local"));
        Files.createDirectories(checkout.resolve(".kvorum"));
        Path lib = Files.createDirectories(checkout.resolve("tools/local/target/lib"));
        Path former = Files.writeString(lib.resolveSibling("kvorum-local-9.8.jar"), "");
        Path formerPart = Files.writeString(lib.resolve("kvorum-crds-9.8.jar"), "");
        Path part = Files.writeString(lib.resolve("kvorum-crds-9.9.jar"), "");

        assertThat(run("status").said()).contains("kvorum-local-9.8.jar status");
        assertThat(run("down").said()).contains("kvorum-local-9.8.jar down");
        assertThat(run("up").said()).containsSubsequence("Stopped the local", "Building", "kvorum-local-9.9.jar up");
        assertThat(former).doesNotExist();
        assertThat(formerPart).doesNotExist();
        assertThat(part).exists();
    }

    @Test
    void aClusterThatTheFirstReleaseBuiltOutsideOfToolsCanBeStopped() throws Exception {
        Files.createDirectories(checkout.resolve("local/target"));
        Files.writeString(checkout.resolve("local/target/kvorum-local-0.1.0.jar"), "");

        assertThat(run("down").said()).contains("out/local/target/kvorum-local-0.1.0.jar down");
    }

    /**
     * The script must start Java with a UTF-8 locale. In the locale C, Java could not open a checkout whose path has
     * non-ASCII characters.
     */
    @Test
    void javaReadsNamesAsUtf8WhateverTheLocale() throws Exception {
        script(directory.resolve("jdk/bin/java"), "#!/bin/sh\necho \"charmap $(locale charmap)\"\n");

        assertThat(run(Map.of("LC_ALL", "C"), "sim").said()).contains("charmap UTF-8");
    }

    @Test
    void whatIsStaleIsBuiltOnceAndThenRun() throws Exception {
        assertThat(run("sim", "--seed", "42").said())
                .contains("Building kv-node/core,kv-node/sim")
                .contains("kv-node/sim/target/kvorum-sim-9.9.jar --seed 42");
        assertThat(run("sim").said()).doesNotContain("Building").contains("kvorum-sim-9.9.jar");
        assertThat(mavenCalls()).hasSize(1);
    }

    @Test
    void aChangedFileOfAnyPartMakesItStale() throws Exception {
        run("sim");
        Path changed = Files.writeString(checkout.resolve("kv-node/core/src/main/Ring.java"), "class Ring {}");
        Files.setLastModifiedTime(changed, FileTime.from(Instant.now().plusSeconds(5)));
        assertThat(run("sim").said()).contains("Building");
    }

    @Test
    void aCleanedPartMakesItStale() throws Exception {
        run("sim");
        Files.delete(checkout.resolve("kv-node/core/target/classes"));
        assertThat(run("sim").said()).contains("Building");
    }

    @Test
    void aFailedBuildShowsItsErrorsAndIsNotTakenForDone() throws Exception {
        script(directory.resolve("bin/mvn"), """
                #!/bin/sh
                [ "$1" != -v ] || { echo 'Apache Maven 3.10.3'; exit 0; }
                echo '[ERROR] Ring.java:[1,2] cannot find symbol'
                exit 1
                """);
        Outcome outcome = run("sim");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.said()).contains("cannot find symbol").contains("the build failed");
        assertThat(run("sim").code()).isEqualTo(1);
    }

    @Test
    void theExitCodeIsTheProgramsOwn() throws Exception {
        script(directory.resolve("jdk/bin/java"), "#!/bin/sh\nexit 7\n");
        assertThat(run("sim").code()).isEqualTo(7);
    }

    @Test
    void aJdkInTheUsualPlaceIsFound() throws Exception {
        Files.createDirectories(directory.resolve("jvm"));
        Files.move(directory.resolve("jdk"), directory.resolve("jvm/temurin-25-jdk"));
        assertThat(run("sim").said()).contains("kvorum-sim-9.9.jar");
    }

    @Test
    void aModuleThatIsNotThereIsSaidInOneSentence() throws Exception {
        Outcome outcome = run("bench");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.said()).contains("no module tools/benchmarks yet");
    }

    @Test
    void testRunsTheQuickSetWithTheLintersAndSlowTheRest() throws Exception {
        assertThat(run("test").said()).contains("all passed");
        assertThat(mavenCalls().getLast())
                .endsWith("-Pquick test spotless:check")
                .doesNotContain("lint=false");
        run("test", "--slow");
        assertThat(mavenCalls().getLast()).endsWith("-Pslow test");
    }

    @Test
    void whatWasCompiledWithoutLintersIsCompiledAgainByTest() throws Exception {
        Path linted = Files.createDirectories(checkout.resolve("kv-node/core/target/maven-status/compile"));
        Files.setLastModifiedTime(Files.createFile(linted.resolve("createdFiles.lst")), FileTime.fromMillis(0));
        Path unlinted = Files.createDirectories(checkout.resolve("kv-node/sim/target/maven-status/compile"));
        mavenThatWrites("kv-node/sim/target/maven-status/compile/createdFiles.lst", "", 0);
        run("sim");
        assertThat(mavenCalls().getLast()).contains("-Dkvorum.lint=false");

        machine.maven("3.10.3");
        run("test");
        assertThat(unlinted).doesNotExist();
        assertThat(linted).exists();
    }

    @Test
    void testsThatLackAProgramAreNamedAndFailOnlyOnRequest() throws Exception {
        mavenThatWrites(REPORT, """
                <testcase name="renders" classname="dev.kvorum.ChartTest" time="0">
                  <skipped type="x"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: no helm
                </testcase>
                <testcase name="searchesOnRequest" classname="dev.kvorum.ChartTest" time="0">
                  <skipped message="System property [seconds] does not exist"/>
                </testcase>
                """, 0);
        Outcome outcome = run("test");
        assertThat(outcome.code()).isZero();
        assertThat(outcome.said()).contains("1 could not run").endsWith("  skipped: ChartTest#renders: no helm\n");
        assertThat(run(Map.of("KVORUM_SKIPS", "fail"), "test").code()).isEqualTo(1);
    }

    @Test
    void testOfOneClassRunsItInItsModule() throws Exception {
        Path tests = Files.createDirectories(checkout.resolve("kv-node/core/src/test/java/dev"));
        Files.writeString(tests.resolve("RingTest.java"), "class RingTest {}");
        run("test", "RingTest#ownersDiffer");
        assertThat(mavenCalls().getLast()).contains("-pl kv-node/core -am -Dtest=RingTest#ownersDiffer");
    }

    @Test
    void classesOfOneNameRunInAllTheirModules() throws Exception {
        for (String module : List.of("operator", "kv-node/core", "target/copy/operator")) {
            Path tests = Files.createDirectories(checkout.resolve(module + "/src/test/java/dev"));
            Files.writeString(tests.resolve("RingTest.java"), "class RingTest {}");
        }
        run("test", "RingTest");
        assertThat(mavenCalls().getLast()).contains("-pl kv-node/core,operator -am -Dtest=RingTest");
    }

    @Test
    void aTestThatDoesNotExistIsMisuse() throws Exception {
        Outcome outcome = run("test", "NoSuchTest");
        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.said()).contains("unknown test class 'NoSuchTest'");
    }

    @Test
    void aFailedTestEndsWithTheLineThatRunsItAgain() throws Exception {
        mavenThatWrites(REPORT, """
                <testcase name="ownersDiffer(int)[3]" classname="dev.kvorum.RingTest" time="0.1">
                  <failure message="no">no</failure>
                </testcase>
                <testcase name="passes" classname="dev.kvorum.RingTest" time="0.1"/>
                """, 1);
        Outcome outcome = run("test");
        assertThat(outcome.code()).isEqualTo(1);
        assertThat(outcome.said().lines().filter(line -> line.contains("again:")))
                .containsExactly("  again: ./kvorum test RingTest#ownersDiffer");
    }

    /** The file is dated ahead, since a real build takes longer than a tick of the file system's clock. */
    private void mavenThatWrites(String file, String text, int code) throws IOException {
        machine.maven("3.10.3");
        Files.createDirectories(checkout.resolve(file).getParent());
        Path content = Files.writeString(directory.resolve("content"), text);
        Files.setLastModifiedTime(content, FileTime.from(Instant.now().plusSeconds(600)));
        String writing = "cp -p '%s' %s\nexit %d\n".formatted(content, file, code);
        Files.writeString(directory.resolve("bin/mvn"), writing, StandardOpenOption.APPEND);
    }

    private List<String> mavenCalls() throws IOException {
        return Files.readAllLines(directory.resolve("maven-calls"));
    }

    private Outcome run(String... arguments) throws Exception {
        return run(Map.of(), arguments);
    }

    private Outcome run(Map<String, String> environment, String... arguments) throws Exception {
        return machine.run(environment, arguments);
    }
}
