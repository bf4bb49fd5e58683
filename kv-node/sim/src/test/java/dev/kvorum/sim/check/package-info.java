/** Tests of the simulator's checkers, which must accept correct histories and report incorrect ones. */
@NullMarked
package dev.kvorum.sim.check;

import org.jspecify.annotations.NullMarked;
