/** Tests of the simulator: fixed seeds must pass, the command line must work, and planted bugs must be found. */
@NullMarked
package dev.kvorum.sim;

import org.jspecify.annotations.NullMarked;
