/** Clients that watch the leader bucket, and the checks of what they and the scans see of it (L5). */
@NullMarked
package dev.kvorum.sim.watch;

import org.jspecify.annotations.NullMarked;
