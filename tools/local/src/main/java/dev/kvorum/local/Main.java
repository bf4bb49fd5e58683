package dev.kvorum.local;

import dev.kvorum.local.launch.Launcher;

/**
 * Entry point for the commands of {@code ./kvorum} that manage the local development cluster, such as {@code up},
 * {@code down}, {@code status} and {@code get}. It hands the arguments to {@link Launcher}.
 */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) {
        System.exit(Launcher.run(arguments));
    }
}
