/** Counts the syncs, round trips, records, messages and bytes that each kind of request costs in a calm cluster. */
@NullMarked
package dev.kvorum.sim.cost;

import org.jspecify.annotations.NullMarked;
