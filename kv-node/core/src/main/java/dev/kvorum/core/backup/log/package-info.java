/**
 * The values of the change log: its state in the authority, its points, and how they are chosen and replayed.
 * {@code docs/internals/change-log.md} has the protocol.
 */
@NullMarked
package dev.kvorum.core.backup.log;

import org.jspecify.annotations.NullMarked;
