/**
 * The control loop, which runs membership, the authority and enrolment on one thread, apart from the data loops so that
 * load does not delay them.
 *
 * <p>Also stores the authority's log and state, and ends a process that may not go on.
 */
@NullMarked
package dev.kvorum.server.control;

import org.jspecify.annotations.NullMarked;
