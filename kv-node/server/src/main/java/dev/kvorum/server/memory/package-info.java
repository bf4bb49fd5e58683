/**
 * The node's {@link dev.kvorum.server.memory.Budget}: how much memory clients and other nodes may take, and how much
 * they take now. See {@code docs/internals/overload.md}. Imports nothing of Kvorum.
 */
@NullMarked
package dev.kvorum.server.memory;

import org.jspecify.annotations.NullMarked;
