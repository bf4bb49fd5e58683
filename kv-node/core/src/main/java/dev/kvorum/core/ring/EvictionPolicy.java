package dev.kvorum.core.ring;

/** Which keys a bucket gives up above its {@code maxBytes}. The names are those of Redis's {@code maxmemory-policy}. */
public enum EvictionPolicy {
    /** Any keys, the least recently used first. */
    ALLKEYS_LRU("allkeys-lru"),

    /** Only keys with an expiry. Once there are none, writes are refused. */
    VOLATILE_LRU("volatile-lru");

    private final String word;

    EvictionPolicy(String word) {
        this.word = word;
    }

    public static EvictionPolicy parse(String text) {
        for (EvictionPolicy policy : values()) {
            if (policy.word.equals(text)) {
                return policy;
            }
        }
        throw new IllegalArgumentException("evictionPolicy is \"" + text + "\"; use allkeys-lru or volatile-lru");
    }

    @Override
    public String toString() {
        return word;
    }
}
