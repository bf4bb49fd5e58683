/** Brings a backup into the empty nodes of a new cluster, or its keys into a running one. */
@NullMarked
package dev.kvorum.server.restore;

import org.jspecify.annotations.NullMarked;
