package dev.kvorum.local.launch;

import dev.kvorum.local.launch.command.Command;
import dev.kvorum.local.launch.command.CommandLine;
import dev.kvorum.local.launch.command.FailedException;
import dev.kvorum.local.launch.command.MisuseException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Runs one command of {@code ./kvorum} that concerns the local cluster. */
public final class Launcher {

    private Launcher() {}

    /** Runs a command. Returns the exit code of the process: 0 done, 1 failed, 2 wrong usage. */
    public static int run(String... arguments) {
        try {
            return run(CommandLine.parse(List.of(arguments)), Home.find());
        } catch (MisuseException e) {
            System.err.println("kvorum: " + e.getMessage());
            return 2;
        } catch (FailedException e) {
            System.err.println("kvorum: " + e.getMessage());
            return 1;
        } catch (IOException | UncheckedIOException e) {
            System.err.println("kvorum: " + e);
            return 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private static int run(Command command, Home home) throws FailedException, IOException, InterruptedException {
        return switch (command) {
            case Command.Up(String file) -> new Up(home, file.isEmpty() ? null : Manifest.read(Path.of(file))).run();
            case Command.Down(Command.Volumes volumes) -> new Down(home).run(volumes);
            case Command.Status(Command.Output output) -> new Status(home).print(output);
            case Command.Ring(Command.Output output) -> new NodeDoor(home).print("ring", output, Tables::ring);
            case Command.Members(Command.Output output) -> new NodeDoor(home).print("members", output, Tables::members);
            case Command.Recover(Command.Consent consent) -> new NodeDoor(home).recover(consent);
            case Command.Plan plan -> new RingCommands(new NodeDoor(home)).plan(plan);
            case Command.Transitions asked -> new RingCommands(new NodeDoor(home)).transitions(asked);
            case Command.Logs(String name) -> Logs.print(home, name);
            case Command.Get(String key) -> new Keys(home).get(key);
            case Command.Put(String key, String value) -> new Keys(home).put(key, value);
            case Command.Delete(String key) -> new Keys(home).delete(key);
            case Command.WriteKeys asked -> KeysCommand.run(asked);
            case Command.Serve() -> Serve.run(home);
            case Command.Prepare() -> {
                Builds.find(home).prepare();
                yield 0;
            }
        };
    }
}
