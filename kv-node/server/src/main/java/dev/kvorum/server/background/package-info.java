/**
 * Runs the node's scheduler of background work, and tells it about CPU time and the container's CPU limit. Also keeps
 * the JIT compilers out of the clients' way.
 */
@NullMarked
package dev.kvorum.server.background;

import org.jspecify.annotations.NullMarked;
