package dev.kvorum.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** A user and its password. Both are empty for an anonymous client; a password alone finds its user. */
public record Login(String user, String password) {

    String authorization() {
        return password.isEmpty()
                ? ""
                : "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return "login of " + user;
    }
}
