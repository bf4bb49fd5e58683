package dev.kvorum.server.door;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.PasswordHash;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.keys.Policy;
import java.util.Base64;
import java.util.List;

/** Users for the tests of the HTTP and admin doors. A user's password follows from its name. */
public final class WebUsers {

    public static final Policy NO_ANONYMOUS =
            new Policy(List.of(Policy.PLAIN), Policy.PLAIN, Policy.Tls.OPTIONAL, false);
    public static final Policy ONLY_TLS = new Policy(List.of(1), 1, Policy.Tls.REQUIRED, true);

    private WebUsers() {}

    public static String password(String name) {
        return "the-long:password-of-" + name;
    }

    public static Users one(String name, Rights rights) {
        User user = new User(name, rights, PasswordHash.ofNew("salt", password(name)), "spiffe://" + name);
        return new Users("salt", 1, List.of(new Account(user, 1, List.of())));
    }

    public static String[] bearer(String name) {
        return new String[] {"Authorization", "Bearer " + password(name)};
    }

    public static String basic(String name, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(UTF_8));
    }
}
