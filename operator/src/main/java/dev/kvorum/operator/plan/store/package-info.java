/**
 * Turns the stores of a spec and their Secrets into files of the nodes' keys directory, and delays stops for
 * the change log. Nothing here does I/O. May import {@code observe}, {@code desired}, {@code node} and {@code step}.
 */
@NullMarked
package dev.kvorum.operator.plan.store;

import org.jspecify.annotations.NullMarked;
