/**
 * Starts and removes the servers that are measured, and reads their use of CPU and memory. It depends on no other
 * package here.
 */
@NullMarked
package dev.kvorum.benchmarks.servers;

import org.jspecify.annotations.NullMarked;
