/**
 * Decides how many nodes a cluster needs for its load. It does no I/O and reads no clock.
 *
 * <p>{@link Autoscaler} takes {@link Sample}s and gives a {@link Decision}. The rules are explained in {@code
 * docs/operating/autoscaling.md}. Imports no other package of the operator.
 */
@NullMarked
package dev.kvorum.operator.autoscale;

import org.jspecify.annotations.NullMarked;
