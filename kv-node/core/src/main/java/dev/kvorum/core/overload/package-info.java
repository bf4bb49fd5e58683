/**
 * Decides which client requests an event loop takes when more arrive than the cluster can carry out, and how fast
 * background work may go beside them. A refused request has reached no replica. See {@code docs/internals/overload.md}.
 */
@NullMarked
package dev.kvorum.core.overload;

import org.jspecify.annotations.NullMarked;
