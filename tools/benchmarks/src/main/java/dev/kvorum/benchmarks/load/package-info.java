/**
 * Workloads, the closed and the open loop, plain RESP connections, and the filling of a volume. It depends on no other
 * package here.
 */
@NullMarked
package dev.kvorum.benchmarks.load;

import org.jspecify.annotations.NullMarked;
