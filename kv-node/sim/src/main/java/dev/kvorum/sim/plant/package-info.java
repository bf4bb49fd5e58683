/**
 * Plants bugs into a copy of module {@code core}, to test that the simulator finds them. Production code thus needs no
 * switches for bugs. A patch changes sources in memory, the JDK's compiler compiles the changed files, and a class
 * loader runs them. Needs the source tree and a JDK. Imports no other package of the simulator.
 */
@NullMarked
package dev.kvorum.sim.plant;

import org.jspecify.annotations.NullMarked;
