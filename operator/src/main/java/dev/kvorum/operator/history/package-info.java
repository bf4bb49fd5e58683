/**
 * Remembers each cluster's load, size and autoscaler decisions for a day, for the console's plot. No I/O.
 *
 * <p>The history is only in memory, because a healthy cluster must cause no writes. No decision depends on it. May
 * import {@code autoscale}.
 */
@NullMarked
package dev.kvorum.operator.history;

import org.jspecify.annotations.NullMarked;
