package dev.kvorum.server.resp.connection;

/** What a command asks of its principal. Rights are those in the command's bucket. */
public enum Need {
    /** The command runs before a login too. */
    NOTHING,
    /** Any principal will do, whatever its rights. */
    LOGIN,
    /** The right to read some keys. The command shows only those. */
    LIST,
    /** The right to write some keys. The command deletes only those. */
    CLEAR,
    /** The right to read each of the command's keys. */
    READ,
    /** The right to write each of the command's keys. */
    WRITE,
    /** Both rights on each key, because the reply to the write reveals the value. */
    READ_AND_WRITE
}
