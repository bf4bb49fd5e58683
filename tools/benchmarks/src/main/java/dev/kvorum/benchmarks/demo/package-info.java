/** {@code ./kvorum demo}: the checked load of {@code copy}, against a cluster that the launcher runs. */
@NullMarked
package dev.kvorum.benchmarks.demo;

import org.jspecify.annotations.NullMarked;
