/**
 * What is asked of the authority and what it answers: commands, answers, the ids in them, and their binary form.
 *
 * <p>All are values. Their binary form is in the Raft log and on the wire, so kinds and constants may only be added.
 * Imports {@code core.wire}, {@code core.ring} and {@code ring.change}.
 */
@NullMarked
package dev.kvorum.core.authority.command;

import org.jspecify.annotations.NullMarked;
