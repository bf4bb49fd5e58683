package dev.kvorum.cli.source;

import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;

/** Learns what was found under each key. It must not use the database that calls it. */
public interface Found {

    /** The value is in memory, and stays valid. */
    void small(Pair pair);

    /** The key is left for {@link Database#readWhole}. */
    void large(Location location, Kind kind);

    void absent(Location location);

    /** The key cannot be read, or something of it is left out. */
    void problem(Location location, String cause);
}
