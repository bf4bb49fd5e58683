/** Sends the benchmark's requests through client libraries. It depends only on the package {@code load}. */
@NullMarked
package dev.kvorum.benchmarks.clients;

import org.jspecify.annotations.NullMarked;
