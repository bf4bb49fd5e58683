/** Temporary files on the node's volume, for data that would not fit into its memory. Imports only {@code memory}. */
@NullMarked
package dev.kvorum.server.scratch;

import org.jspecify.annotations.NullMarked;
