/**
 * Runs the operator's autoscaler on traces of traffic, beside a plain HPA and an oracle, on virtual time.
 *
 * <p>{@link Kind} makes the traces, {@link Cluster} models the nodes, and {@link Score} defines what is measured. Of
 * the operator it may import only {@code autoscale}.
 */
@NullMarked
package dev.kvorum.autoscalersim;

import org.jspecify.annotations.NullMarked;
