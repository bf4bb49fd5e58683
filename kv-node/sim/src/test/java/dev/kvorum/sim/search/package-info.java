/** Tests of the model checker that explores every execution of a small Raft group. */
@NullMarked
package dev.kvorum.sim.search;

import org.jspecify.annotations.NullMarked;
