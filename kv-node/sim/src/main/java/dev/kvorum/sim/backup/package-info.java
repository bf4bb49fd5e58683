/** Backups in a simulated cluster: each node's job runner, a store that fails, and the checks of what it holds. */
@NullMarked
package dev.kvorum.sim.backup;

import org.jspecify.annotations.NullMarked;
