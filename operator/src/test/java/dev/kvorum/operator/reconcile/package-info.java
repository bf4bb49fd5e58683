/** Tests whole passes on a fake Kubernetes, and the wiring of the Operator SDK. */
@NullMarked
package dev.kvorum.operator.reconcile;

import org.jspecify.annotations.NullMarked;
