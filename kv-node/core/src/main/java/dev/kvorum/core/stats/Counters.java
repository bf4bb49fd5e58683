package dev.kvorum.core.stats;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** Named rows of numbers, in which everything absent counts as 0. It must not be changed once it is shared. */
public final class Counters {

    private static final long[] NONE = {};

    private final TreeMap<String, long[]> rows = new TreeMap<>();

    public Counters add(String name, long... values) {
        long[] former = rows.getOrDefault(name, NONE);
        long[] row = former.length < values.length ? Arrays.copyOf(former, values.length) : former;
        for (int column = 0; column < values.length; column++) {
            row[column] += values[column];
        }
        rows.put(name, row);
        return this;
    }

    public Counters add(Counters other) {
        other.rows.forEach(this::add);
        return this;
    }

    /** What has been counted since the earlier state. */
    public Counters since(Counters earlier) {
        Counters growth = new Counters();
        rows.forEach((name, row) -> {
            long[] grown = new long[row.length];
            Arrays.setAll(grown, column -> Math.max(0, row[column] - earlier.get(name, column)));
            growth.add(name, grown);
        });
        return growth;
    }

    public long get(String name) {
        return get(name, 0);
    }

    public long get(String name, int column) {
        long[] row = rows.getOrDefault(name, NONE);
        return column < row.length ? row[column] : 0;
    }

    /** The names with this prefix whose rows are not all 0, in order. */
    public List<String> names(String prefix) {
        return rows.subMap(prefix, prefix + Character.MAX_VALUE).entrySet().stream()
                .filter(row -> Arrays.stream(row.getValue()).anyMatch(value -> value != 0))
                .map(row -> row.getKey())
                .toList();
    }

    public void write(WireWriter out) {
        out.putVar(rows.size());
        rows.forEach((name, row) -> {
            out.putText(name).putVar(row.length);
            Arrays.stream(row).forEach(out::putVar);
        });
    }

    public static Counters read(WireReader in) {
        Counters counters = new Counters();
        for (int left = in.getCount(2); left > 0; left--) {
            String name = in.getText();
            long[] row = new long[in.getCount(1)];
            Arrays.setAll(row, _ -> in.getVar());
            counters.add(name, row);
        }
        return counters;
    }
}
