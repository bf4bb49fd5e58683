/**
 * Computes which connections network policies allow, because none of our test clusters enforces them.
 *
 * <p>Follows {@code networking.k8s.io/v1}. A pod that no policy selects for a direction is open in that direction.
 * Otherwise one of its policies must allow the connection. Both ends must allow it.
 */
@NullMarked
package dev.kvorum.charts.network;

import org.jspecify.annotations.NullMarked;
