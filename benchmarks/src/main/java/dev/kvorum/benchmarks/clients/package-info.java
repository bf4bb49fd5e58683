/** Sends the load through client libraries. It depends only on {@code load}. */
@NullMarked
package dev.kvorum.benchmarks.clients;

import org.jspecify.annotations.NullMarked;
