/**
 * Opens the node's volume and watches it: scrubs its files, frees the space of shards that have moved, and replaces a
 * store that is damaged.
 */
@NullMarked
package dev.kvorum.server.volume;

import org.jspecify.annotations.NullMarked;
