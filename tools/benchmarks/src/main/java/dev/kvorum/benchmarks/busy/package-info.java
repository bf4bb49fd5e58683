/**
 * The mode {@code busy}: what clients that saturate a cluster notice while it grows, shrinks, rebuilds a volume, takes
 * a backup or restarts. It depends on {@code copy}, {@code dataset} and {@code servers}.
 */
@NullMarked
package dev.kvorum.benchmarks.busy;

import org.jspecify.annotations.NullMarked;
