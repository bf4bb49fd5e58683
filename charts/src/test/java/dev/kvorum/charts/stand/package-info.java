/**
 * Runs the whole operator, with the Java Operator SDK and a real Kubernetes client, against the project's own small API
 * server from module {@code local}. Kubelets and nodes are faked in this JVM, so a cluster is ready in a second.
 */
@NullMarked
package dev.kvorum.charts.stand;

import org.jspecify.annotations.NullMarked;
