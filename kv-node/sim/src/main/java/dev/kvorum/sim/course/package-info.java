/**
 * Code that all kinds of simulation share: it injects faults that can hit any process, keeps and checks Raft logs,
 * waits for the recovery, and describes failures. Imports {@code core.step}, {@code core.consensus} and {@code
 * sim.engine}.
 */
@NullMarked
package dev.kvorum.sim.course;

import org.jspecify.annotations.NullMarked;
