package dev.kvorum.server.script;

import dev.kvorum.core.redis.ScriptTexts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The texts of the scripts of all buckets. Those of {@code SCRIPT LOAD} stay until they are flushed. Those of {@code
 * EVAL} have their own memory, and when that is full, the bucket with the most loses its least recently used one. Safe
 * for all threads.
 */
public final class TextCache {

    static final long MAX_CACHED_BYTES = 4 << 20;

    private static final int ENTRY_BYTES = 200;

    /** A loaded script. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Loaded(int bucket, byte[] text) {}

    private static final class Texts {
        final TreeMap<String, byte[]> loaded = new TreeMap<>();
        final LinkedHashMap<String, byte[]> cached = new LinkedHashMap<>(16, 0.75f, true);
        long loadedBytes;
        long cachedBytes;
        boolean hasEvicted;
    }

    private final TreeMap<Integer, Texts> buckets = new TreeMap<>();
    private final long maxLoadedBytes;
    private long loadedBytes;
    private long cachedBytes;

    TextCache(long maxLoadedBytes) {
        this.maxLoadedBytes = maxLoadedBytes;
    }

    /** The texts as a home uses them. It refuses none, because the client's node has accepted the script. */
    ScriptTexts of(int bucket) {
        return new ScriptTexts() {
            @Override
            public String add(byte[] text) {
                String sha = ScriptTexts.sha(text);
                if (!load(bucket, sha, text)) {
                    cache(bucket, sha, text);
                }
                return sha;
            }

            @Override
            public byte @Nullable [] get(String sha) {
                return find(bucket, sha.toLowerCase(Locale.ROOT));
            }

            @Override
            public void clear() {
                forget(bucket);
            }
        };
    }

    /** Returns false if the bucket would have more than half of what the others leave, so none can take all. */
    public synchronized boolean load(int bucket, String sha, byte[] text) {
        boolean fits = isLoaded(bucket, sha) || in(bucket).loadedBytes + sizeOf(text) <= maxLoadedBytes(bucket);
        if (fits) {
            keep(in(bucket), sha, text);
        }
        return fits;
    }

    public synchronized long maxLoadedBytes(int bucket) {
        return (maxLoadedBytes - loadedBytes + in(bucket).loadedBytes) / 2;
    }

    /**
     * Takes a script that another node has loaded. A bucket's share depends on the order of loads, so it may pass it.
     */
    public synchronized void copy(int bucket, String sha, byte[] text) {
        if (loadedBytes + sizeOf(text) <= maxLoadedBytes) {
            keep(in(bucket), sha, text);
        } else {
            cache(bucket, sha, text);
        }
    }

    /** Remembers the text of an {@code EVAL} for a while, and returns the array that all its calls share. */
    public synchronized byte[] cache(int bucket, String sha, byte[] text) {
        byte[] known = find(bucket, sha);
        if (known != null) {
            return known;
        }
        in(bucket).cached.put(sha, text);
        countCached(in(bucket), sizeOf(text));
        while (cachedBytes > MAX_CACHED_BYTES) {
            Texts largest = Collections.max(buckets.values(), Comparator.comparingLong(each -> each.cachedBytes));
            largest.hasEvicted = true;
            countCached(largest, -sizeOf(largest.cached.pollFirstEntry().getValue()));
        }
        return text;
    }

    public synchronized boolean isLoaded(int bucket, String sha) {
        return in(bucket).loaded.containsKey(sha);
    }

    /** Whether the bucket has lost a text since its last {@code SCRIPT FLUSH}. */
    public synchronized boolean hasEvicted(int bucket) {
        return in(bucket).hasEvicted;
    }

    /** About so many bytes of the loaded scripts that follow this one, in the order of bucket and SHA-1. */
    public synchronized List<Loaded> loadedAfter(int bucket, String sha, long maxBytes) {
        List<Loaded> page = new ArrayList<>();
        long bytes = 0;
        for (var each : buckets.tailMap(bucket).entrySet()) {
            String after = each.getKey() == bucket ? sha : "";
            for (byte[] text : each.getValue().loaded.tailMap(after, false).values()) {
                page.add(new Loaded(each.getKey(), text));
                bytes += sizeOf(text);
                if (bytes >= maxBytes) {
                    return page;
                }
            }
        }
        return page;
    }

    synchronized int count() {
        return buckets.values().stream()
                .mapToInt(each -> each.loaded.size() + each.cached.size())
                .sum();
    }

    synchronized void forget(int bucket) {
        Texts texts = buckets.remove(bucket);
        if (texts != null) {
            loadedBytes -= texts.loadedBytes;
            cachedBytes -= texts.cachedBytes;
        }
    }

    private synchronized byte @Nullable [] find(int bucket, String sha) {
        Texts texts = in(bucket);
        byte[] loaded = texts.loaded.get(sha);
        return loaded != null ? loaded : texts.cached.get(sha);
    }

    private void keep(Texts texts, String sha, byte[] text) {
        byte[] cached = texts.cached.remove(sha);
        countCached(texts, cached == null ? 0 : -sizeOf(cached));
        if (texts.loaded.putIfAbsent(sha, cached == null ? text : cached) == null) {
            texts.loadedBytes += sizeOf(text);
            loadedBytes += sizeOf(text);
        }
    }

    private void countCached(Texts texts, long moreBytes) {
        texts.cachedBytes += moreBytes;
        cachedBytes += moreBytes;
    }

    private Texts in(int bucket) {
        return buckets.computeIfAbsent(bucket, _ -> new Texts());
    }

    private static long sizeOf(byte[] text) {
        return (long) ENTRY_BYTES + text.length;
    }
}
