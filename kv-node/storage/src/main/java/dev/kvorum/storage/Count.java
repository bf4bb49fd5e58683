package dev.kvorum.storage;

import dev.kvorum.storage.files.Damage;

/** The result of counting the keys in a range of slots. */
public sealed interface Count {

    record Counted(long keys) implements Count {}

    /** A file in the range is damaged or unreadable. */
    record Damaged(Damage damage) implements Count {}

    /** The storage is closing or closed. */
    record Closed() implements Count {}
}
