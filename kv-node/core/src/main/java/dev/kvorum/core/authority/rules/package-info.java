/**
 * What each command does: a pure function from state and command to state and answer. A refusal is an answer.
 *
 * <p>Nodes of two builds apply the same log, so a rule may change its result only from a new feature level on. Imports
 * {@code authority.state}, {@code authority.command}, {@code core.ring}, {@code ring.change} and {@code core.wire}.
 */
@NullMarked
package dev.kvorum.core.authority.rules;

import org.jspecify.annotations.NullMarked;
