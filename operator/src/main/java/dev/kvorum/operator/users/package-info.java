/**
 * Turns KVUsers into users of their clusters, and into Secrets for applications. {@code UserReconciler} decides when a
 * pass runs, and {@code UserLoop} runs it; all other decisions are in {@code plan}.
 *
 * <p>The Java Operator SDK is not used here, because it would make the operator unready where the kind or its
 * permissions are missing. May import the operator's other packages, except {@code reconcile}.
 */
@NullMarked
package dev.kvorum.operator.users;

import org.jspecify.annotations.NullMarked;
