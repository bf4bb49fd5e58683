package dev.kvorum.server.script;

import dev.kvorum.core.redis.ScriptTexts;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The texts of the scripts of all buckets. When it is full, it forgets those that were not used for the longest time.
 */
final class TextCache {

    static final long MAX_BYTES = 4 << 20;

    private static final int ENTRY_BYTES = 200;

    private record Name(int bucket, String sha) {}

    private final Map<Name, byte[]> texts = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    ScriptTexts of(int bucket) {
        return new ScriptTexts() {
            @Override
            public String add(byte[] text) {
                String sha = ScriptTexts.sha(text);
                keep(new Name(bucket, sha), text);
                return sha;
            }

            @Override
            public byte @Nullable [] get(String sha) {
                return find(new Name(bucket, sha.toLowerCase(Locale.ROOT)));
            }

            @Override
            public void clear() {
                forget(bucket);
            }
        };
    }

    synchronized int count() {
        return texts.size();
    }

    private synchronized byte @Nullable [] find(Name name) {
        return texts.get(name);
    }

    private synchronized void keep(Name name, byte[] text) {
        if (texts.putIfAbsent(name, text) == null) {
            bytes += sizeOf(text);
        }
        for (Iterator<byte[]> oldest = texts.values().iterator(); bytes > MAX_BYTES; oldest.remove()) {
            bytes -= sizeOf(oldest.next());
        }
    }

    private synchronized void forget(int bucket) {
        texts.keySet().removeIf(name -> name.bucket() == bucket);
        bytes = texts.values().stream().mapToLong(TextCache::sizeOf).sum();
    }

    private static long sizeOf(byte[] text) {
        return (long) ENTRY_BYTES + text.length;
    }
}
