/** The mode {@code --overload}, with its own load generator. It depends on {@code load} and {@code servers}. */
@NullMarked
package dev.kvorum.benchmarks.overload;

import org.jspecify.annotations.NullMarked;
