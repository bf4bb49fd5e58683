/**
 * What each command does: a pure function from state and command to state and answer. A refusal is an answer.
 *
 * <p>Nodes of two builds apply the same log, so a rule may change its result only from a new feature level on. Imports
 * {@code authority.state} and {@code authority.command}.
 */
@NullMarked
package dev.kvorum.core.authority.rules;

import org.jspecify.annotations.NullMarked;
