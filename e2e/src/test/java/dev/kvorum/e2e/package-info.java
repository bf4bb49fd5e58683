/**
 * Tests the whole product through its public interfaces: {@code ./kvorum}, kubectl, HTTP, RESP and signals.
 *
 * <p>The package {@code ground} provides the Kubernetes cluster, and cleans up after the last test.
 */
@NullMarked
package dev.kvorum.e2e;

import org.jspecify.annotations.NullMarked;
