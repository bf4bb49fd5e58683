package dev.kvorum.autoscalersim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The program behind {@code ./kvorum sim autoscaler}, which runs the autoscaler on simulated traffic. Its exit code is
 * 1 if the results of all runs together miss a goal, such as the limit on cost.
 */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) {
        System.setProperty("java.awt.headless", "true");
        if (List.of(arguments).contains("--help")) {
            System.out.println(Options.USAGE);
            return;
        }
        try {
            System.exit(run(Options.parse(arguments)));
        } catch (IllegalArgumentException e) {
            System.err.println("kvorum: " + e.getMessage() + "\n" + Options.USAGE);
            System.exit(2);
        } catch (IOException e) {
            System.err.println("kvorum: cannot write the results; name another directory with --out: " + e);
            System.exit(1);
        }
    }

    private static int run(Options options) throws IOException {
        Files.createDirectories(options.out());
        return options.recordings().isEmpty() ? simulate(options) : drawRecordings(options);
    }

    private static int drawRecordings(Options options) throws IOException {
        Path file = options.out().resolve("recorded.png");
        Recording.plot(options.recordings()).write(file);
        System.out.println(file);
        return 0;
    }

    private static int simulate(Options options) throws IOException {
        Table table = new Table();
        for (Kind kind : Kind.values()) {
            for (int seed = options.firstSeed(); seed < options.firstSeed() + options.seeds(); seed++) {
                Trial trial = Trial.of(new Trace(kind, seed));
                table.add(trial);
                trial.plot().write(options.out().resolve(trial.trace().name() + ".png"));
            }
        }
        Files.write(options.out().resolve("traces.txt"), table.byTrace());
        table.byKind().forEach(System.out::println);
        System.out.println("\nA plot of each trace, and traces.txt with its figures, are in " + options.out() + "\n");
        table.goals().forEach(goal -> System.out.println((goal.met() ? "met     " : "MISSED  ") + goal.words()));
        return table.goals().stream().allMatch(Table.Goal::met) ? 0 : 1;
    }
}
