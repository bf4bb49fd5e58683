package dev.kvorum.client;

/** Which keys a watch follows, and from when. Immutable. */
public final class WatchOptions {

    final String query;
    final String cursor;

    private WatchOptions(String query, String cursor) {
        this.query = query;
        this.cursor = cursor;
    }

    public static WatchOptions key(String key) {
        return key(Key.of(key));
    }

    public static WatchOptions key(Key key) {
        return new WatchOptions("key=" + key.segment(), "");
    }

    public static WatchOptions prefix(String prefix) {
        return prefix(Key.of(prefix));
    }

    /** The empty prefix stands for the whole bucket. */
    public static WatchOptions prefix(Key prefix) {
        return new WatchOptions("prefix=" + prefix.segment(), "");
    }

    /** Resumes after a {@link WatchEvent.Progress} of an earlier watch of the same keys, without a listing. */
    public WatchOptions withCursor(String cursor) {
        return new WatchOptions(query, Checks.header("a cursor", cursor, 4_096));
    }
}
