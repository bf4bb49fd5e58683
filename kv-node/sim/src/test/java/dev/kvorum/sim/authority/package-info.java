/** Tests that lead the simulated authority through chosen situations. */
@NullMarked
package dev.kvorum.sim.authority;

import org.jspecify.annotations.NullMarked;
