/** Backups and the change log in a simulated cluster: the runners, a store that fails, and the checks of it. */
@NullMarked
package dev.kvorum.sim.backup;

import org.jspecify.annotations.NullMarked;
