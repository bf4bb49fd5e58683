package dev.kvorum.server.door;

import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.PasswordHash;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.keys.Policy;
import java.util.List;
import java.util.stream.Stream;

/** Users and policies for tests of the doors. A user's password follows from its name. */
public final class FakeUsers {

    public static final Policy NO_ANONYMOUS =
            new Policy(List.of(Policy.PLAIN), Policy.PLAIN, Policy.Tls.OPTIONAL, false);
    public static final Policy NO_PLAIN = new Policy(List.of(Policy.PLAIN), Policy.PLAIN, Policy.Tls.REQUIRED, true);

    private static final String SALT = "salt";

    private FakeUsers() {}

    public static String password(String name) {
        return "the-long-password-of-" + name;
    }

    /** A user that may read and write its default bucket. */
    public static User user(String name, String bucket) {
        return user(name, Rights.on(bucket));
    }

    public static User user(String name, Rights rights) {
        return new User(name, rights, PasswordHash.ofNew(SALT, password(name)), "spiffe://test/" + name);
    }

    public static Users of(User... users) {
        return new Users(
                SALT,
                1,
                Stream.of(users).map(user -> new Account(user, 1, List.of())).toList());
    }

    /** One user, for which the password of the name {@code former} counts until {@code endsMs}. */
    public static Users rotated(User user, long endsMs) {
        var former = new Account.FormerPassword(PasswordHash.ofNew(SALT, password("former")), endsMs);
        return new Users(SALT, 1, List.of(new Account(user, 1, List.of(former))));
    }
}
