package dev.kvorum.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.Jazzer;
import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs Jazzer on one target, in a JVM of its own. By default the seed and the number of inputs are fixed, so that every
 * run tries the same inputs. {@code -Dkvorum.fuzz.seconds=N} searches that long with a fresh seed, or with {@code
 * -Dkvorum.fuzz.seed}; {@code -Dkvorum.fuzz.input=FILE} runs only that input, such as a finding.
 *
 * @param target has the static method {@code fuzzerTestOneInput}
 * @param guide the classes whose branches guide the search, as patterns of Jazzer with colons between them
 * @param runs how many inputs the fixed run tries with {@code GROUNDS=all}; otherwise it tries a quarter of them
 * @param examples the inputs from which the search starts, in Latin-1
 */
public record Fuzzer(Class<?> target, String guide, int runs, List<String> examples) {

    private static final int SECONDS = Integer.getInteger("kvorum.fuzz.seconds", 0);
    private static final boolean IS_FULL_RUN = "all".equals(System.getenv("GROUNDS"));
    private static final int FIXED_SEED = 1;
    private static final int MAX_INPUT_BYTES = 2_048;
    private static final int PATIENCE_S = 600;
    private static final int SHOWN_CHARACTERS = 6_000;

    /** Whether this is a search with a fresh seed, whose inputs need not be the same each time. */
    public static boolean searches() {
        return SECONDS > 0;
    }

    /** Fails with the end of Jazzer's output, which names the file with the input, if the target throws or hangs. */
    public void run() throws IOException, InterruptedException {
        Path directory = Path.of("target", "fuzz", target.getSimpleName()).toAbsolutePath();
        Path log = Files.createDirectories(directory).resolve("output");
        Process jazzer = command(directory).in(directory).start(log);
        try {
            boolean ended = jazzer.waitFor(SECONDS + PATIENCE_S, TimeUnit.SECONDS);
            String output = Files.readString(log, StandardCharsets.ISO_8859_1);
            assertThat(ended && jazzer.exitValue() == 0)
                    .withFailMessage(
                            "Jazzer has found something; the seed is in %s%n%s",
                            log, output.substring(Math.max(0, output.length() - SHOWN_CHARACTERS)))
                    .isTrue();
            assertThat(output).as("inputs were run").containsPattern("Done \\d+ runs|Executed ");
        } finally {
            jazzer.destroyForcibly();
        }
    }

    private Shell command(Path directory) throws IOException {
        // Jazzer looks up the name of every address that its target dials. Keep that from the name server.
        Shell command = Shell.java(
                Jazzer.class,
                "-Xmx512m",
                "-XX:+EnableDynamicAgentLoading",
                "-Djdk.net.hosts.file=/etc/hosts",
                "-Djava.io.tmpdir=" + emptied(directory.resolve("tmp")));
        command.arguments(
                "--target_class=" + target.getName(),
                "--instrumentation_includes=" + guide,
                "--custom_hook_includes=" + guide,
                "-artifact_prefix=" + directory + "/",
                // libFuzzer would count the peak memory of the JVM that starts it. The heap's limit finds leaks.
                "-rss_limit_mb=0",
                "-timeout=120");
        String input = System.getProperty("kvorum.fuzz.input");
        return command.arguments((input == null ? search(directory) : List.of(input)).toArray(String[]::new));
    }

    private List<String> search(Path directory) throws IOException {
        List<String> files = new ArrayList<>();
        Path start = emptied(directory.resolve("examples"));
        for (String example : examples) {
            Path file = start.resolve(Integer.toString(files.size()));
            files.add(Files.writeString(file, example, StandardCharsets.ISO_8859_1)
                    .toString());
        }
        // libFuzzer takes 0 as the wish for a fresh seed. It gets a list of files, because a directory has no order.
        Path list = Files.writeString(start.resolve("list"), String.join(",", files));
        return List.of(
                "-seed=" + Integer.getInteger("kvorum.fuzz.seed", searches() ? 0 : FIXED_SEED),
                searches() ? "-max_total_time=" + SECONDS : "-runs=" + (IS_FULL_RUN ? runs : runs / 4),
                "-keep_seed=1",
                "-max_len=" + MAX_INPUT_BYTES,
                "-seed_inputs=@" + list);
    }

    private static Path emptied(Path directory) throws IOException {
        Directories.delete(directory);
        return Files.createDirectories(directory);
    }
}
