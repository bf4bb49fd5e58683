package dev.kvorum.keys.backup;

import dev.kvorum.keys.InvalidKeys;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A backup store, with all that is needed to use it.
 *
 * @param prefix the directory within the place, without slashes at its ends; may be empty
 * @param keys by name. Any of them decrypts, and {@link #CURRENT} encrypts
 * @param clusterName what people call the cluster that uses the store; may be empty
 */
public record StoreSettings(Place place, String prefix, SortedMap<String, EncryptionKey> keys, String clusterName) {

    public static final String CURRENT = "current";

    public StoreSettings {
        List<String> parts =
                Stream.of(prefix.split("/", -1)).filter(part -> !part.isEmpty()).toList();
        if (prefix.length() > 512 || parts.stream().anyMatch(part -> part.matches("(?s)\\.\\.?|.*[\\p{Cntrl}\\v].*"))) {
            throw new InvalidKeys("prefix must be a path of at most 512 characters, without . and ..");
        }
        if (!clusterName.matches("[!-~]{0,128}")) {
            throw new InvalidKeys("clusterName must have at most 128 ASCII characters, without spaces");
        }
        prefix = String.join("/", parts);
        keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
    }

    public StoreSettings(Place place, String prefix, SortedMap<String, EncryptionKey> keys) {
        this(place, prefix, keys, "");
    }
}
