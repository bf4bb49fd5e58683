/**
 * Wires the parts of the server into one process, starts them in order, watches how slow they are, and stops them.
 * {@code docs/internals/server.md} follows a request through them. Only {@code Main} imports this package.
 */
@NullMarked
package dev.kvorum.server.node;

import org.jspecify.annotations.NullMarked;
