/**
 * Turns the stores of a spec and their Secrets into files of the nodes' keys directory. Nothing here does I/O.
 * May import {@code observe}, {@code desired} and {@code node}.
 */
@NullMarked
package dev.kvorum.operator.plan.store;

import org.jspecify.annotations.NullMarked;
