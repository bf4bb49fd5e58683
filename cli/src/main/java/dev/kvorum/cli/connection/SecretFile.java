package dev.kvorum.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.output.FailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a password, token or certificate as an editor or shell may have saved it. */
public final class SecretFile {

    private static final int MAX_BYTES = 1 << 20;

    private SecretFile() {}

    /** The text without a byte order mark and final line ends. */
    public static String read(String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            boolean isWide = bytes.length > 0 && (bytes[0] & 0xfe) == 0xfe;
            String text = new String(bytes, isWide ? StandardCharsets.UTF_16 : UTF_8)
                    .replaceAll("^\\x{feff}|[\r\n]++\\z", "");
            if (text.isEmpty() || bytes.length == MAX_BYTES) {
                throw new FailedException(file + (text.isEmpty() ? " is empty" : " is too large"));
            }
            return text;
        } catch (IOException e) {
            throw new FailedException("cannot read " + file + ": " + FailedException.describe(e), e);
        }
    }
}
