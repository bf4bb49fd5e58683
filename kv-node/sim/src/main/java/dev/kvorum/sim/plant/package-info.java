/**
 * Plants bugs into a copy of the core, so that production code needs no switches for them. A patch changes sources in
 * memory, the JDK's compiler compiles the changed files, and a class loader runs them. Needs a checkout and a JDK.
 * Imports no other package of the simulator.
 */
@NullMarked
package dev.kvorum.sim.plant;

import org.jspecify.annotations.NullMarked;
