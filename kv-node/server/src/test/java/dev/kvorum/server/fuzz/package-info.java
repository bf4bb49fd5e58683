/** Runs Jazzer for the {@code *FuzzIT} tests, which lie beside the code that they fuzz. Imports nothing of Kvorum. */
@NullMarked
package dev.kvorum.server.fuzz;

import org.jspecify.annotations.NullMarked;
