/**
 * The commands of {@code ./kvorum} that manage the local development cluster and the standalone node, and the
 * stand-in's process.
 *
 * <p>Invariants: at most one stand-in runs per state directory. After {@code down} no process of the local cluster
 * runs. Exit codes: 0 done, 1 failed with the reason printed, 2 wrong usage. May import all packages of this module.
 */
@NullMarked
package dev.kvorum.local.launch;

import org.jspecify.annotations.NullMarked;
