/**
 * Runs two machines of a node's control loop beside the simulated data: the scan of the cluster's keys, and the
 * decision to discard data. Clients scan while others write, and volumes are damaged, several at once.
 */
@NullMarked
package dev.kvorum.sim.control;

import org.jspecify.annotations.NullMarked;
