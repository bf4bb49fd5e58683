/**
 * Draws the cluster, the load and the faults of a run from its seed, and injects the faults.
 *
 * <p>Imports {@code sim.world}, {@code sim.load}, {@code sim.course}, {@code sim.check}, {@code sim.engine}, the
 * authority's rules, the lanes and the value types of {@code core}.
 */
@NullMarked
package dev.kvorum.sim.swarm;

import org.jspecify.annotations.NullMarked;
