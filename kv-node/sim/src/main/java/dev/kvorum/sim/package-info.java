/**
 * A deterministic simulator of whole clusters. It runs the protocol state machines of {@code core} in one thread on
 * virtual time, with simulated network, disks, clocks, clients and faults, and checks what nodes and clients see.
 *
 * <p>{@link dev.kvorum.sim.Main} runs seeds. Each seed is one run in two phases. In the first, faults are injected
 * while checkers watch every store, message and answer. In the second, all faults end, and within a limited time every
 * request must finish and the replicas must agree. See {@code docs/internals/testing.md}. Imports {@code core} and its
 * own packages.
 */
@NullMarked
package dev.kvorum.sim;

import org.jspecify.annotations.NullMarked;
