package dev.kvorum.server.door;

import org.jspecify.annotations.Nullable;

/**
 * The current value of one metric of the node, for {@code /metrics} and {@code /admin/v1/stats}.
 *
 * @param name {@code <noun>_<unit>} without the prefix {@code kvorum_}, such as {@code storage_sst_bytes}; the name of
 *     a counter ends in {@code _total}
 * @param help one sentence; the same in all readings of a name
 * @param label distinguishes readings of the same name, such as {@code queue}; null when there is only one
 * @param labelValue never contains a key or a value of a client; null exactly when {@code label} is
 */
public record Reading(
        String name,
        String help,
        @Nullable String label,
        @Nullable String labelValue,
        long value) {

    public static Reading of(String name, String help, long value) {
        return new Reading(name, help, null, null, value);
    }

    public static Reading of(String name, String help, String label, String labelValue, long value) {
        return new Reading(name, help, label, labelValue, value);
    }
}
