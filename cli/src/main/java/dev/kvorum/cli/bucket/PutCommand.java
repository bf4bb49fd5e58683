package dev.kvorum.cli.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.value.Pair;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kvorum put}. */
@Command(name = "put", description = "Write the value of a key.", preprocessor = KeyCommand.Verbatim.class)
public final class PutCommand extends KeyCommand implements Callable<Integer> {

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value, as text.")
    @Nullable
    String value;

    @Option(names = "--file", paramLabel = "FILE", description = "Read the value from this file; - is standard input.")
    @Nullable
    String file;

    @Option(
            names = "--content-type",
            paramLabel = "TYPE",
            description = "Default: text/plain, or application/octet-stream for a file.")
    @Nullable
    String contentType;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "Expire the value after this time, such as 60s, 5m or 7d.")
    @Nullable
    String ttl;

    @Override
    public Integer call() throws IOException {
        byte[] body = body();
        Request put = onKey("PUT").body(Objects.toString(contentType, file == null ? "text/plain" : Pair.OCTETS), body);
        write(ttl == null ? put : put.header("Kvorum-TTL", ttl));
        return 0;
    }

    private byte[] body() throws IOException {
        if (value != null && file == null) {
            return value.getBytes(UTF_8);
        } else if (value != null || file == null) {
            throw new MisuseException("usage: kvorum put KEY VALUE, or kvorum put KEY --file FILE");
        }
        try (InputStream in = open(file)) {
            byte[] body = in.readNBytes(Pair.MAX_STRING_BYTES);
            if (in.read() >= 0) {
                throw new FailedException("no bucket takes a value of more than " + body.length + " bytes");
            }
            return body;
        }
    }
}
