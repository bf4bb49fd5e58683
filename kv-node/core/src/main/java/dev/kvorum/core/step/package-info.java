/**
 * The interface of every protocol state machine: one method that takes the time and one input, and emits effects such
 * as "send this packet".
 *
 * <p>A state machine owns its state, is used by one thread and performs no I/O itself. So the same code runs in the
 * server, with a real clock, sockets and disk, and in the simulator, with virtual ones. Imports nothing but the JDK.
 */
@NullMarked
package dev.kvorum.core.step;

import org.jspecify.annotations.NullMarked;
