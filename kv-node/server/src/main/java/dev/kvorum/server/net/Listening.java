package dev.kvorum.server.net;

import dev.kvorum.server.config.SetUpException;
import io.vertx.core.Future;
import java.util.function.BiFunction;

/** Opens a port. If that fails, the message names the port and its setting. */
public final class Listening {

    private Listening() {}

    /**
     * Opens a port, and turns a failure into an error that names the port's setting.
     *
     * @param setting the configuration key of the port
     * @param listen starts a server on the given host and port
     * @return fails with a {@link SetUpException}, whose message is for the person who set the node up
     */
    public static Future<Void> named(
            String setting, String host, int port, BiFunction<String, Integer, ? extends Future<?>> listen) {
        return listen.apply(host, port)
                .<Void>mapEmpty()
                .recover(failure -> Future.failedFuture(new SetUpException(setting + " " + port + " on " + host
                        + " cannot be opened: " + failure.getMessage() + "; is another node running there?")));
    }
}
