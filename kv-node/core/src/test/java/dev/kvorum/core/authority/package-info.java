/**
 * Tests of the authority. They cover single commands, invariants over random logs, and several simulated nodes that
 * share a fault-free log.
 */
@NullMarked
package dev.kvorum.core.authority;

import org.jspecify.annotations.NullMarked;
