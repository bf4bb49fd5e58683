package dev.kvorum.cli;

import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.output.Json;
import java.util.Objects;
import picocli.CommandLine.Command;

/** Prints the version that the build has written into the jar. */
@Command(name = "version", description = "Print the version of this command.")
final class Version extends Subcommand implements Runnable {

    @Override
    public void run() {
        String version =
                Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "unpackaged");
        terminal().show(Json.object().put("version", version), _ -> "kvorum " + version);
    }
}
