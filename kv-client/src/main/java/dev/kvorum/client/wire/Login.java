package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** A user's name and password. Under the name {@link #ANY_USER}, nodes find the user by the password alone. */
public record Login(String user, String password) {

    public static final String ANY_USER = "default";

    public Login {
        // Neither is quoted, because an application may have swapped the two.
        if (user.isEmpty() || user.contains(":")) {
            throw new IllegalArgumentException("the user's name is empty or holds a colon");
        }
        if (password.isEmpty()) {
            throw new IllegalArgumentException("the password is empty");
        }
    }

    Request overResp() {
        return Request.Resp.of(Request.Purpose.PROBE, "AUTH", user, password);
    }

    /** The value of the header {@code Authorization}. */
    String overHttp() {
        return "Basic " + Base64.getEncoder().encodeToString((user + ':' + password).getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return "Login[***]";
    }
}
