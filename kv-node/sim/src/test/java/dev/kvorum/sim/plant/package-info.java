/** Tests of the patches, and of the checks in the core's tests that must notice them. */
@NullMarked
package dev.kvorum.sim.plant;

import org.jspecify.annotations.NullMarked;
