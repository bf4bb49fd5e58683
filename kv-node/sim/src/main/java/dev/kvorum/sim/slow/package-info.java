/** Nodes that are slow or partly cut off, and checks that the healthy ones go on serving. */
@NullMarked
package dev.kvorum.sim.slow;

import org.jspecify.annotations.NullMarked;
