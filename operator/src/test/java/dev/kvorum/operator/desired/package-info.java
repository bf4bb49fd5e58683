/** Tests the Kubernetes objects that the operator builds for a KVCluster. */
@NullMarked
package dev.kvorum.operator.desired;

import org.jspecify.annotations.NullMarked;
