package dev.kvorum.local.launch;

import dev.kvorum.cli.output.FailedException;
import dev.kvorum.local.api.ApiServer;
import java.io.IOException;
import java.net.BindException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/**
 * The stand-in's process, which {@code ./kvorum up} starts in the background. It emulates Kubernetes, and runs the
 * operator and the nodes as child processes until it gets SIGTERM.
 */
final class Serve {

    private Serve() {}

    static int run(Home home) throws IOException, InterruptedException {
        Files.createDirectories(home.state());
        Builds builds = Builds.find(home);
        try (FileChannel lock =
                FileChannel.open(home.state().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new FailedException("another local cluster is already running in " + home.state());
            }
            ApiServer server = server(home);
            home.remember(server.port());
            // Start the operator before the API server has loaded its objects, because both take seconds. The port is
            // already open, so the operator's first requests just wait.
            OperatorProcess operator = OperatorProcess.start(home, builds);
            StandIn standIn = StandIn.start(server, home.state(), builds.programs());
            Runtime.getRuntime()
                    .addShutdownHook(Thread.ofPlatform().name("shutdown").unstarted(() -> {
                        operator.close();
                        standIn.close();
                    }));
            System.out.println("serving " + server.url());
            Thread.currentThread().join();
            return 0;
        }
    }

    private static ApiServer server(Home home) throws IOException {
        int before = home.port();
        try {
            return new ApiServer(before);
        } catch (BindException e) {
            System.err.println("port " + before + " is now in use; writing a kubeconfig with another port");
            return new ApiServer(0);
        }
    }
}
