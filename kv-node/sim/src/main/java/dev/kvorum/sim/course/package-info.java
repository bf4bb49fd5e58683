/**
 * Code that all kinds of simulation share: it injects faults that can hit any process, waits for the recovery, and
 * describes failures. Imports {@code core.step}, {@code sim.engine} and {@code sim.check}.
 */
@NullMarked
package dev.kvorum.sim.course;

import org.jspecify.annotations.NullMarked;
