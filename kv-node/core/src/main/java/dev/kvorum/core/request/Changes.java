package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/** The new objects of a transaction, by their keys. Intents store their binary form. */
public final class Changes {

    private Changes() {}

    /** About the size of the binary form. */
    public static long sizeBytes(Map<Key, KvObject> changes) {
        long bytes = 0;
        for (var change : changes.entrySet()) {
            bytes += change.getKey().bytes().length + change.getValue().aboutBytes();
        }
        return bytes;
    }

    /** Divides the changes, for example by slot. */
    public static Map<Integer, Map<Key, KvObject>> grouped(Map<Key, KvObject> changes, ToIntFunction<Key> group) {
        Map<Integer, Map<Key, KvObject>> groups = new LinkedHashMap<>();
        changes.forEach((key, object) -> groups.computeIfAbsent(group.applyAsInt(key), _ -> new LinkedHashMap<>(2))
                .put(key, object));
        return groups;
    }

    public static WireWriter write(Map<Key, KvObject> changes, WireWriter out) {
        out.putVar(changes.size());
        changes.forEach((key, object) -> {
            key.write(out);
            out.putBytes(object.encode());
            object.forgetEncoded();
        });
        return out;
    }

    public static Map<Key, KvObject> read(WireReader in) {
        Map<Key, KvObject> changes = new LinkedHashMap<>();
        for (int left = in.getCount(3); left > 0; left--) {
            changes.put(Key.read(in), readObject(in));
        }
        return changes;
    }

    static KvObject readObject(WireReader in) {
        KvObject object = KvObject.decode(in.getBytes());
        object.forgetEncoded();
        return object;
    }
}
