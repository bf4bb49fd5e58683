package dev.kvorum.cli.connection;

import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.MisuseException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The credentials and certificates that the user gave in files and variables. What was not given is empty. */
final class Given {

    private final Target target;
    private final Function<String, String> variables;
    private final Map<String, String> files = new ConcurrentHashMap<>();

    Given(Target target, Function<String, String> variables) {
        this.target = target;
        this.variables = variables;
    }

    Login login() {
        String user = target.user.isEmpty() ? variables.apply("KVORUM_USER") : target.user;
        if (user.contains(":")) {
            throw new MisuseException("--user takes only a name; put the password into KVORUM_PASSWORD");
        }
        return new Login(user, secret(target.passwordFile, "KVORUM_PASSWORD"));
    }

    /** The header for the admin token that was given, or else for {@code stored}; empty without either. */
    String bearer(String stored) {
        String token = or(secret(target.tokenFile, "KVORUM_TOKEN"), stored).strip();
        // The HTTP client would refuse it too, but with the token in its message.
        if (!token.matches("[ -~]*")) {
            throw new FailedException("the admin token must be one line of ASCII");
        }
        return token.isEmpty() ? "" : "Bearer " + token;
    }

    boolean hasCa() {
        return !target.ca.isEmpty();
    }

    boolean hasAdminCa() {
        return !target.adminCa.isEmpty();
    }

    boolean hasCertificate() {
        return !target.certificate.isEmpty();
    }

    /** How to verify a port, by the certificates that were given or else by {@code stored}. */
    Tls tls(Port port, String stored) {
        String pinned = port == Port.ADMIN ? or(read(target.adminCa), stored) : "";
        return new Tls(
                or(read(target.ca), stored),
                pinned,
                read(target.certificate),
                read(or(target.key, target.certificate)));
    }

    static String or(String first, String second) {
        return first.isEmpty() ? second : first;
    }

    private String secret(String file, String variable) {
        return file.isEmpty() ? variables.apply(variable) : read(file);
    }

    /** Remembers the content, because a pipe such as {@code <(pass show kv)} can be read only once. */
    private String read(String file) {
        return file.isEmpty() ? "" : files.computeIfAbsent(file, SecretFile::read);
    }
}
