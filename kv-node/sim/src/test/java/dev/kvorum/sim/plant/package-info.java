/**
 * Tests of the patches that plant bugs: each must apply and compile, and the tests of {@code core} must find those that
 * are meant for them.
 */
@NullMarked
package dev.kvorum.sim.plant;

import org.jspecify.annotations.NullMarked;
