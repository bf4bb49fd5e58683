package dev.kvorum.cli.bucket;

import picocli.CommandLine.Command;

/** {@code kvorum del}. */
@Command(name = "del", description = "Delete a key.", preprocessor = KeyCommand.Verbatim.class)
public final class DelCommand extends KeyCommand implements Runnable {

    @Override
    public void run() {
        write(onKey("DELETE"));
    }
}
