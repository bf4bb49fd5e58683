/** Simulates one large cluster through resizes and the loss of a zone, and reports what that costs each node. */
@NullMarked
package dev.kvorum.sim.large;

import org.jspecify.annotations.NullMarked;
