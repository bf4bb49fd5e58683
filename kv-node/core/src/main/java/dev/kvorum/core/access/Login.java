package dev.kvorum.core.access;

/** What a connection has proved. It keeps this to ask {@link Users#userOf} later whether the proof still counts. */
public sealed interface Login {

    /** The name of the user that was found. */
    String name();

    /** The client knew this password. */
    record ByPassword(String name, PasswordHash hash) implements Login {}

    /** The client showed a verified certificate with this name. */
    record ByCertificate(String name, String certificateName) implements Login {}
}
