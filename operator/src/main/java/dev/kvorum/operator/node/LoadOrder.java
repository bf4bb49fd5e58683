package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** Makes an empty node work towards a restore. It answers at once, and its {@link LoadReport} then has this name. */
public sealed interface LoadOrder {

    String name();

    /** Finds the backup in the store. {@code at} takes the place of {@code backup} and {@code before}. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Search(
            String name,
            @Nullable String backup,
            @Nullable String before,
            @Nullable String at,
            String ifNone,
            @Nullable String clusterId,
            @Nullable Boolean acceptLoss)
            implements LoadOrder {}

    /** Loads the node's shards of the document's origin. */
    record Load(String name, BootstrapDocument founding) implements LoadOrder {}
}
