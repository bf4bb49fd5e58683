package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * A piece of the change log, which one node has uploaded.
 *
 * @param attempt a random number in its name, so that a request that arrives late overwrites no other file
 * @param keyId names the key that encrypts it; empty if none does
 */
public record LogFile(long attempt, StoredFile stored, String keyId) {

    static LogFile read(WireReader in) {
        return new LogFile(in.getLong(), StoredFile.read(in), in.getText());
    }

    void write(WireWriter out) {
        stored.write(out.putLong(attempt));
        out.putText(keyId);
    }
}
