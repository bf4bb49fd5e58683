package dev.kvorum.cli.frame;

import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.output.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Gives a subcommand its terminal and connection. A subclass is a {@link Runnable}, or a {@code Callable} of its exit
 * code, or has subcommands as methods. It fails by throwing {@code FailedException} or {@code MisuseException}.
 */
public abstract class Subcommand {

    @Spec
    @Nullable
    CommandSpec spec;

    protected final Terminal terminal() {
        return invocation().terminal();
    }

    /** Made at the first call, and closed when the command ends. */
    protected final Connection connection() {
        return invocation().connection();
    }

    /** For what only the operator can do; fails if the cluster was named by its address. */
    protected final Resources resources() {
        return connection()
                .resources()
                .orElseThrow(() -> new MisuseException(
                        "this command needs the operator, so connect through Kubernetes instead of by address"));
    }

    /** The checkout, if {@code ./kvorum} runs this command. */
    protected final Optional<Path> checkout() {
        return invocation().checkout;
    }

    /** Waits between two looks at something that takes a while. */
    protected static void pause() {
        try {
            Thread.sleep(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            throw FailedException.interrupted(e);
        }
    }

    protected final CommandSpec root() {
        return Objects.requireNonNull(spec).root();
    }

    final Invocation invocation() {
        return (Invocation)
                Objects.requireNonNull(root().mixins().get("invocation")).userObject();
    }
}
