/**
 * The mode {@code --copy}: a rebuild and a ring change, timed under load and checked for losses. It depends on
 * {@code dataset} and {@code servers}.
 */
@NullMarked
package dev.kvorum.benchmarks.copy;

import org.jspecify.annotations.NullMarked;
