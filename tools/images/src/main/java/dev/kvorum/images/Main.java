package dev.kvorum.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;

/**
 * The command {@code ./kvorum images}. It builds the container images of node and operator, and prints the path of each
 * tar file. With {@code --learn} it instead records which classes the running local nodes and operator have loaded.
 * Those lists are committed, and go into the images' CDS archives.
 */
public final class Main {

    private static final int FAILED = 1;
    private static final int MISUSE = 2;

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path checkout = Path.of(System.getProperty("kvorum.home", ".")).toAbsolutePath();
        try {
            switch (parse(arguments)) {
                case Request.Build(List<Machine> machines) -> build(checkout, machines);
                case Request.LinkRuntime(Machine machine, Path directory) -> {
                    try (var _ = Workplace.enter(Workplace.PLACE)) {
                        CommandRuntime.write(Apt.open(), machine, directory);
                    }
                }
                case Request.Emulator() -> {
                    try (var _ = Workplace.enter(Workplace.PLACE)) {
                        System.out.println(Loader.emulator(Apt.open()));
                    }
                }
                case Request.Learn() -> learn(checkout);
                case Request.Help() -> System.out.print(Request.USAGE);
            }
        } catch (BuildFailedException e) {
            System.err.println("kvorum: " + e.getMessage());
            System.exit(FAILED);
        }
    }

    private static Request parse(String[] arguments) throws BuildFailedException {
        try {
            return Request.parse(List.of(arguments), Machine.present());
        } catch (IllegalArgumentException e) {
            System.err.print("kvorum: " + e.getMessage() + "\n" + Request.USAGE);
            System.exit(MISUSE);
            throw e;
        }
    }

    private static void build(Path checkout, List<Machine> machines)
            throws BuildFailedException, IOException, InterruptedException {
        try (Workplace here = Workplace.enter(Workplace.PLACE)) {
            Apt apt = Apt.open();
            for (Machine machine : machines) {
                Images images = new Images(checkout, here.root(), apt, machine);
                for (Program program : Program.values()) {
                    System.out.println(images.build(program));
                }
            }
        }
    }

    private static void learn(Path checkout) throws BuildFailedException, IOException, InterruptedException {
        for (Program program : Program.values()) {
            var names = new TreeSet<String>();
            for (ProcessHandle process : running(program, checkout)) {
                names.addAll(ClassList.learn(process));
            }
            if (names.isEmpty()) {
                throw new BuildFailedException("no " + program.programName() + " of this checkout runs: ./kvorum up");
            }
            Path list = checkout.resolve("tools/images/src/main/resources/dev/kvorum/images")
                    .resolve(ClassList.fileName(program));
            Files.write(list, names);
            System.out.println(list);
        }
    }

    /** The running processes whose command line names the jar of this program. */
    private static List<ProcessHandle> running(Program program, Path checkout)
            throws BuildFailedException, IOException {
        String jar = ProgramFiles.find(program, checkout).jar().toString();
        return ProcessHandle.allProcesses()
                .filter(process -> List.of(process.info().arguments().orElse(new String[0]))
                        .contains(jar))
                .toList();
    }
}
