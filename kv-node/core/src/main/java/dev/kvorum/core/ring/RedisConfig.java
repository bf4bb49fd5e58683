package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A bucket's values of the {@link RedisSetting}s. The later change of a setting wins: a client's value overrides the
 * declared one, until the declaration of that setting changes. Needs {@link Feature#STORED_CONFIG} unless it is empty.
 *
 * @param declared by an administrator, like a {@code redis.conf}
 * @param set by clients, with {@code CONFIG SET}
 */
public record RedisConfig(SortedMap<RedisSetting, String> declared, SortedMap<RedisSetting, String> set) {

    public static final RedisConfig NONE = new RedisConfig(new TreeMap<>(), new TreeMap<>());

    public RedisConfig {
        declared = checked(declared);
        set = checked(set);
    }

    /** An unmodifiable copy. Throws {@link IllegalArgumentException} if a value does not fit its setting. */
    public static SortedMap<RedisSetting, String> checked(SortedMap<RedisSetting, String> values) {
        values.forEach((setting, value) -> {
            String flaw = setting.flawOf(value);
            Checks.require(flaw == null, setting.word(), value, String.valueOf(flaw));
        });
        return Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    public boolean isEmpty() {
        return declared.isEmpty() && set.isEmpty();
    }

    /** The value in force; null if the setting is neither declared nor set. */
    public @Nullable String get(RedisSetting setting) {
        String value = set.get(setting);
        return value == null ? declared.get(setting) : value;
    }

    public long number(RedisSetting setting, long otherwise) {
        String value = get(setting);
        return value == null ? otherwise : Long.parseLong(value);
    }

    /** After a new declaration. One that only repeats the present one leaves the clients' values alone. */
    public RedisConfig declaring(SortedMap<RedisSetting, String> next) {
        var kept = new TreeMap<>(set);
        kept.keySet().removeIf(setting -> !Objects.equals(declared.get(setting), next.get(setting)));
        return new RedisConfig(next, kept);
    }

    /** After {@code CONFIG SET}. */
    public RedisConfig setting(SortedMap<RedisSetting, String> values) {
        var next = new TreeMap<>(set);
        next.putAll(values);
        next.entrySet().removeIf(each -> each.getValue().equals(declared.get(each.getKey())));
        return new RedisConfig(declared, next);
    }

    static RedisConfig read(WireReader in) {
        return new RedisConfig(readValues(in), readValues(in));
    }

    void write(WireWriter out) {
        writeValues(declared, out);
        writeValues(set, out);
    }

    public static SortedMap<RedisSetting, String> readValues(WireReader in) {
        var values = new TreeMap<RedisSetting, String>();
        for (int left = in.getCount(2); left > 0; left--) {
            values.put(in.getEnum(RedisSetting.values()), in.getText());
        }
        return values;
    }

    public static void writeValues(SortedMap<RedisSetting, String> values, WireWriter out) {
        out.putVar(values.size());
        values.forEach((setting, value) -> out.putEnum(setting).putText(value));
    }
}
