/**
 * Redis clients that pipeline, read slowly, disconnect and are killed, in front of the real connection machine. They
 * check rules C1 to C5 of {@code docs/internals/connection.md} on what they receive.
 */
@NullMarked
package dev.kvorum.sim.connection;

import org.jspecify.annotations.NullMarked;
