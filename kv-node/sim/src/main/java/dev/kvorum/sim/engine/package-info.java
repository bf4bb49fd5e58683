/**
 * What every simulated world stands on: virtual time, seeded luck, the trail of a run, the life of a process, and the
 * network.
 *
 * <p>All pending events are in one queue ordered by (time, sequence). Each part of a simulation has its own source of
 * random numbers, so an additional draw in one part changes nothing in the others. Imports no other package of the
 * simulator.
 */
@NullMarked
package dev.kvorum.sim.engine;

import org.jspecify.annotations.NullMarked;
