/**
 * A lane's machine, which joins replication, handoff, repair, removal and moves, and the loop that runs several lanes.
 *
 * <p>Each lane is stepped by one thread. Imports those features, and the values of the authority and of membership,
 * which it turns into a lane's inputs.
 */
@NullMarked
package dev.kvorum.core.node.lane;

import org.jspecify.annotations.NullMarked;
