/** Tests that the autoscaler meets its goals, and that the simulation would notice if it did not. */
@NullMarked
package dev.kvorum.autoscalersim;

import org.jspecify.annotations.NullMarked;
