/**
 * Large sets of keys whose values can be checked, and the fastest way to write and read them all. It depends on
 * {@code load} and {@code servers}.
 */
@NullMarked
package dev.kvorum.benchmarks.dataset;

import org.jspecify.annotations.NullMarked;
