/**
 * Decides which objects lead to a cluster from outside Kubernetes and from Prometheus. Nothing here does I/O.
 */
@NullMarked
package dev.kvorum.operator.plan.reach;

import org.jspecify.annotations.NullMarked;
