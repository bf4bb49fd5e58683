package dev.kvorum.cli.bucket;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.value.Pair;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kvorum get}. */
@Command(name = "get", description = "Print the value of a key.", preprocessor = KeyCommand.Verbatim.class)
public final class GetCommand extends KeyCommand implements Runnable {

    @Option(names = "--raw", description = "Do not append a newline.")
    boolean isRaw;

    @Override
    public void run() {
        Answer answer = connection().send(onKey("GET").header("Accept", "application/json"));
        if (!terminal().isJson()) {
            terminal().value(accepted(answer).body());
            if (!isRaw) {
                terminal().line("");
            }
        } else if (answer.status() == 300) {
            terminal()
                    .line(document(answer)
                            .putRawValue("siblings", new RawValue(answer.text().replace('\r', ' ')))
                            .toPrettyString());
        } else {
            String type = answer.headers().firstValue("Content-Type").orElse(Pair.OCTETS);
            terminal()
                    .line(with(document(accepted(answer)), "value", answer.body())
                            .put("contentType", type)
                            .toPrettyString());
        }
    }
}
