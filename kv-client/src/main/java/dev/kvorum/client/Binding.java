package dev.kvorum.client;

import dev.kvorum.client.wire.Access;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.ClusterUri;
import dev.kvorum.client.wire.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A directory in which a KVUser's Secret is mounted, with a file for each key. Its methods read the files, and throw an
 * {@link IllegalArgumentException} that names the one which is missing or wrong.
 */
record Binding(Path directory) {

    private static final int SINGLE_ENDPOINT_PORT = 6380;

    Address seed() {
        String host = required("host");
        String port = required("port");
        if (!port.matches("\\d{1,5}")) {
            throw wrong("port", "does not hold a number");
        }
        // The single endpoint hides the homes. The same Service also has the port that shows them.
        int number = Integer.parseInt(port);
        return new Address(host, number == SINGLE_ENDPOINT_PORT ? ClusterUri.USUAL_PORT : number);
    }

    /** The password may be absent only if {@code given} logs in, or the client would write into another bucket. */
    Access access(Access given) {
        boolean usesTls = switch (required("ssl")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw wrong("ssl", "holds neither true nor false");
        };
        boolean needsPassword = given.login() == null && given.certificate() == null;
        Login login =
                needsPassword ? new Login(optional("username").orElse(Login.ANY_USER), required("password")) : null;
        return new Access(usesTls, login, usesTls ? optional("ca.crt").orElse(null) : null, null, null);
    }

    static String withoutLineEnds(String text) {
        return text.replaceFirst("[\r\n]+\\z", "");
    }

    private String required(String file) {
        return optional(file).orElseThrow(() -> wrong(file, "is missing; mount the Secret of a KVUser there"));
    }

    private Optional<String> optional(String file) {
        try {
            String text = withoutLineEnds(Files.readString(directory.resolve(file)));
            if (text.isEmpty()) {
                throw wrong(file, "is empty");
            }
            return Optional.of(text);
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (IOException unreadable) {
            throw wrong(file, "cannot be read: " + unreadable);
        }
    }

    private IllegalArgumentException wrong(String file, String trouble) {
        return new IllegalArgumentException(directory.resolve(file) + " " + trouble);
    }
}
