/** Tests of the linearizability checker. */
@NullMarked
package dev.kvorum.sim.linear;

import org.jspecify.annotations.NullMarked;
