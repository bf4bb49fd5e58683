/**
 * Runs the operator's autoscaler on simulated traffic, on virtual time. It is compared with a plain
 * HorizontalPodAutoscaler and with an ideal scaler that knows the future.
 *
 * <p>{@link Kind} defines the patterns of traffic, {@link Cluster} models the nodes, and {@link Score} defines what is
 * measured. From the operator, this package may import only {@code autoscale}.
 */
@NullMarked
package dev.kvorum.autoscalersim;

import org.jspecify.annotations.NullMarked;
