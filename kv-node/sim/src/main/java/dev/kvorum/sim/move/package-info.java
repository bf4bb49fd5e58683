/** An exhaustive search of the move of one replica: every order of its steps, beside a write and a lost volume. */
@NullMarked
package dev.kvorum.sim.move;

import org.jspecify.annotations.NullMarked;
