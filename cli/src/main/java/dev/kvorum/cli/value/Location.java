package dev.kvorum.cli.value;

/** A key and its database in the bucket. That is 0 unless all databases are copied together. */
public record Location(int database, Bytes name) {

    public Location(int database, byte[] key) {
        this(database, new Bytes(key));
    }

    public byte[] key() {
        return name.array();
    }
}
