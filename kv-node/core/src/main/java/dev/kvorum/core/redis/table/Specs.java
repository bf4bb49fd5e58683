package dev.kvorum.core.redis.table;

import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.geo.GeoCommands;
import dev.kvorum.core.redis.hashes.FieldExpiryCommands;
import dev.kvorum.core.redis.hashes.HashCommands;
import dev.kvorum.core.redis.hashes.SetCommands;
import dev.kvorum.core.redis.hyperloglog.HyperLogLogCommands;
import dev.kvorum.core.redis.keys.FlushCommands;
import dev.kvorum.core.redis.keys.ListingCommands;
import dev.kvorum.core.redis.ordered.ListCommands;
import dev.kvorum.core.redis.ordered.SortedSetCommands;
import dev.kvorum.core.redis.ordered.Sorting;
import dev.kvorum.core.redis.streams.StreamCommands;
import dev.kvorum.core.redis.strings.BitCommands;
import dev.kvorum.core.redis.strings.DatabaseCommands;
import dev.kvorum.core.redis.strings.GenericCommands;
import dev.kvorum.core.redis.strings.StringCommands;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Every command that a home can run. The door and the reference derive their entries from this table. */
public final class Specs {

    /** The other commands of a node, which its door carries out. A few can also run {@link #inPrograms}. */
    public static final List<String> OF_THE_DOOR = List.of("""
            ACL ASKING AUTH CLIENT CLUSTER COMMAND CONFIG DISCARD EXEC FLUSHALL FLUSHDB HELLO INFO KV.BUCKET KV.DEL
            KV.EXPLAIN KV.GET KV.LEVEL KV.ONCE KV.PUT KV.SNAPSHOT LASTSAVE LATENCY MODULE MONITOR MULTI PSUBSCRIBE
            PUBSUB PUNSUBSCRIBE QUIT READONLY READWRITE RESET ROLE SENTINEL SLOWLOG SPUBLISH SSUBSCRIBE SUBSCRIBE
            SUNSUBSCRIBE UNSUBSCRIBE UNWATCH WATCH""".split("\\s", -1));

    private static final Map<String, Spec> BY_NAME = new LinkedHashMap<>();
    private static final Map<String, Spec> SHARED_WITH_THE_DOOR = new LinkedHashMap<>();

    static {
        add(StringCommands.specs());
        add(BitCommands.specs());
        add(GenericCommands.specs());
        add(DatabaseCommands.specs());
        add(ListingCommands.specs());
        add(HashCommands.specs());
        add(FieldExpiryCommands.specs());
        add(SetCommands.specs());
        add(ListCommands.specs());
        add(SortedSetCommands.specs());
        add(StreamCommands.specs());
        add(Sorting.specs());
        add(HyperLogLogCommands.specs());
        add(GeoCommands.specs());
        add(KeylessCommands.specs());
        add(ScriptCommands.specs());
        add(FunctionCommands.specs());
        KeylessCommands.sharedWithTheDoor().forEach(spec -> SHARED_WITH_THE_DOOR.put(spec.name(), spec));
        FlushCommands.specs().forEach(spec -> SHARED_WITH_THE_DOOR.put(spec.name(), spec));
    }

    private Specs() {}

    public static List<Spec> all() {
        return new ArrayList<>(BY_NAME.values());
    }

    /** The command with this name in upper case, or null. */
    public static @Nullable Spec named(String name) {
        return BY_NAME.get(name);
    }

    /** Like {@link #named}, but also finds the commands of the door that a script or transaction can run. */
    public static @Nullable Spec inPrograms(String name) {
        Spec spec = BY_NAME.get(name);
        return spec != null ? spec : SHARED_WITH_THE_DOOR.get(name);
    }

    private static void add(List<Spec> family) {
        family.forEach(spec -> BY_NAME.put(spec.name(), spec));
    }
}
