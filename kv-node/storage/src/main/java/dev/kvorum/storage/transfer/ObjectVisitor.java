package dev.kvorum.storage.transfer;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.io.IOException;

/** Gets objects in the store's order, and may keep them. */
@FunctionalInterface
public interface ObjectVisitor {

    void visit(Key key, KvObject object) throws IOException;
}
