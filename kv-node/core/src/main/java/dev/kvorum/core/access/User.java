package dev.kvorum.core.access;

import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A user as an administrator declares it. It has a password, a certificate name, or both.
 *
 * @param certificateName a URI or DNS name, by which a verified client certificate logs in as this user
 * @param owner any text by which a program recognises the users that it has made; may be empty
 */
public record User(
        String name,
        Rights rights,
        @Nullable PasswordHash password,
        @Nullable String certificateName,
        String owner) {

    /** The name that many clients send when they have only a password. It stands for any user, so none has it. */
    public static final String ANY_NAME = "default";

    /** Names of users. The longest is that of a Kubernetes namespace, a dot, and the name of an object. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,316}");

    private static final Pattern CERTIFICATE_NAME = Pattern.compile("[!-~]{1,1024}");

    private static final int MAX_OWNER_CHARACTERS = 128;

    /** A user without an owner. */
    public User(String name, Rights rights, @Nullable PasswordHash password, @Nullable String certificateName) {
        this(name, rights, password, certificateName, "");
    }

    public User {
        Checks.requireRange("the length of owner", owner.length(), 0, MAX_OWNER_CHARACTERS);
        Checks.require(
                isName(name),
                "name of user",
                name,
                "use 1 to 317 of a-z, 0-9, '.', '_' and '-', beginning with a letter or digit");
        Checks.require(!name.equals(ANY_NAME), "name of user", name, "use another, clients send this one for any user");
        if (certificateName != null) {
            Checks.require(
                    CERTIFICATE_NAME.matcher(certificateName).matches(),
                    "certificateName",
                    certificateName,
                    "use 1 to 1024 printable ASCII characters without spaces");
        } else if (password == null) {
            throw new IllegalArgumentException("password is missing; give a password, a certificateName or both");
        }
    }

    /** Whether the text has the form of a user's name, as {@link #ANY_NAME} does too. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    public static User read(WireReader in) {
        String name = in.getText();
        Rights rights = Rights.read(in);
        PasswordHash password = in.getByte() == 0 ? null : PasswordHash.read(in);
        String certificateName = in.getText();
        return new User(name, rights, password, certificateName.isEmpty() ? null : certificateName, in.getText());
    }

    public void write(WireWriter out) {
        rights.write(out.putText(name));
        if (password == null) {
            out.putByte(0);
        } else {
            password.write(out.putByte(1));
        }
        out.putText(certificateName == null ? "" : certificateName).putText(owner);
    }
}
