package dev.kvorum.core.backup.catalogue;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node last saw of other clusters under its prefix.
 *
 * @param others the newest backup of each, unless it is in the {@link Lineage}; null if the store was not read
 * @param isAwaited whether the first look at this store is still under way
 */
public record Survey(@Nullable List<Summary> others, boolean isAwaited) {
    public static final Survey NONE = new Survey(null, false);
    public static final Survey AWAITED = new Survey(null, true);
}
