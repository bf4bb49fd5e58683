/**
 * The commands of {@code ./kvorum} that concern the local cluster, and the process in which the stand-in (our local
 * replacement for Kubernetes) runs.
 *
 * <p>Invariants: at most one stand-in runs per home directory. After {@code down} no process of the local cluster runs.
 * Exit codes: 0 done, 1 failed with the reason printed, 2 wrong usage. Allowed imports: all.
 */
@NullMarked
package dev.kvorum.local.launch;

import org.jspecify.annotations.NullMarked;
