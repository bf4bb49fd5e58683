package dev.kvorum.storage.files;

/**
 * A file that does not hold what was written to it, or cannot be read.
 *
 * @param file its name inside the data directory, or a pattern such as {@code *.sst} when RocksDB does not name it
 * @param what what is wrong with it
 */
public record Damage(String file, String what) {

    @Override
    public String toString() {
        return file + ": " + what;
    }
}
