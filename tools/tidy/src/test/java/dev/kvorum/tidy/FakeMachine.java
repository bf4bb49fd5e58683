package dev.kvorum.tidy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A checkout with the real launcher, and a {@code PATH} with nothing but standard utilities and fakes. So no test can
 * reach a real package manager. The checkout has a space in its path.
 */
final class FakeMachine {

    static final String POM = """
            <project>
              <version>${revision}</version>
              <properties>
                <revision>9.9</revision>
              </properties>
              <modules>
                <module>kv-node/core</module>
                <module>kv-node/sim</module>
              </modules>
            </project>
            """;

    private static final String UTILITIES =
            "awk cat chmod cp cut date dirname find grep head ln locale mkdir mv readlink rm sed sort tail touch tr wc";

    private final Path directory;

    record Outcome(int code, String said) {}

    /** Begins as a Linux machine that has all programs of the quick tests, and no package manager. */
    FakeMachine(Path directory) throws IOException {
        this.directory = directory;
        for (String file : List.of("kvorum", "tools/tests.sh", "tools/programs.sh", "tools/releasing.sh")) {
            String text = Files.readString(Tree.root().resolve(file));
            script(checkout().resolve(file), text.replace("/usr/lib/jvm", directory + "/jvm"));
        }
        Files.writeString(checkout().resolve("pom.xml"), POM);
        for (String module : List.of("core", "sim")) {
            Files.createDirectories(checkout().resolve("kv-node/" + module + "/src/main"));
            Files.createDirectories(checkout().resolve("kv-node/" + module + "/target/classes"));
            Files.writeString(checkout().resolve("kv-node/" + module + "/pom.xml"), "<project/>");
        }
        script(directory.resolve("jdk/bin/javac"), "#!/bin/sh\necho javac 25.0.1\n");
        script(directory.resolve("jdk/bin/java"), "#!/bin/sh\necho \"java $*\"\n");
        maven("3.10.3");
        program("uname", "echo Linux");
        for (String name : List.of("helm", "kubectl", "promtool", "shellcheck")) {
            program(name, "");
        }
        for (String name : UTILITIES.split(" ", -1)) {
            Path real = Stream.of(Path.of("/usr/bin", name), Path.of("/bin", name))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .orElseThrow();
            Files.createSymbolicLink(directory.resolve("bin/" + name), real);
        }
    }

    Path checkout() {
        return directory.resolve("check out");
    }

    /** A Maven that appends its arguments to the file {@code maven-calls}. */
    void maven(String version) throws IOException {
        program("mvn", """
                [ "$1" != -v ] || { echo 'Apache Maven %s'; exit 0; }
                echo "$*" >>'%s/maven-calls'
                """.formatted(version, directory));
    }

    void program(String name, String commands) throws IOException {
        script(directory.resolve("bin/" + name), "#!/bin/sh\n" + commands + "\n");
    }

    void remove(String... programs) throws IOException {
        for (String name : programs) {
            Files.delete(directory.resolve("bin/" + name));
        }
    }

    Outcome run(Map<String, String> environment, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(checkout().resolve("kvorum").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder launcher =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        launcher.environment().clear();
        launcher.environment().put("PATH", directory.resolve("bin").toString());
        launcher.environment().put("JAVA_HOME", directory.resolve("jdk").toString());
        launcher.environment().putAll(environment);
        Process process = launcher.start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Outcome(process.exitValue(), said);
    }

    static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
