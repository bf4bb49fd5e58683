package dev.kvorum.cli.console;

import dev.kvorum.cli.frame.ClusterCommand;
import dev.kvorum.cli.kube.OperatorPort;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs {@code kvorum console} until the process is ended. Only the address goes to the standard output. */
@Command(name = "console", description = "Show the cluster in a browser on this machine.")
public final class ConsoleCommand extends ClusterCommand implements Runnable {

    @Option(names = "--write", description = "Allow editing and deleting keys.")
    boolean mayWrite;

    @Option(names = "--port", paramLabel = "PORT", description = "The port on 127.0.0.1. Default: a free one.")
    int port;

    @Option(
            names = "--operator-namespace",
            paramLabel = "NAME",
            description = "The operator's namespace, for the load history. Default: kvorum-system.")
    String operatorNamespace = OperatorPort.USUAL_NAMESPACE;

    @Override
    public void run() {
        if (port < 0 || port > 65_535) {
            throw new MisuseException("--port must be from 0 to 65535");
        }
        var access = mayWrite ? ConsoleServer.Access.WRITE : ConsoleServer.Access.READ;
        try (var relay = new Relay(connection(), access, operatorNamespace);
                var server = new ConsoleServer(port, access, relay::answer)) {
            terminal().show(Json.object().put("address", server.address()), _ -> server.address());
            terminal().note("Open this address in a browser, and keep it to yourself. Ctrl-C stops the console.");
            Thread.currentThread().join();
        } catch (IOException e) {
            throw new FailedException("cannot listen on port " + port + ": " + FailedException.describe(e), e);
        } catch (InterruptedException e) {
            throw FailedException.interrupted(e);
        }
    }
}
