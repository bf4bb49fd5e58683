/**
 * Runs the whole operator, with the SDK and a real client, against the API server of module {@code local}. Kubelets and
 * nodes are faked in this JVM, so a cluster is ready in a second.
 */
@NullMarked
package dev.kvorum.charts.stand;

import org.jspecify.annotations.NullMarked;
