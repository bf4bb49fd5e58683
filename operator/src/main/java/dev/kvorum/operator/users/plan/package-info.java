/**
 * Decides what becomes of the KVUsers of one cluster, by pure functions. {@code Admission} says who may be a user with
 * which rights, and {@code UserPlanner} gives the next step for one of them.
 *
 * <p>Invariants: every live node knows a password before the binding shows it, and it counts for as long as it is
 * shown. A user or a Secret without the operator's mark is never changed.
 */
@NullMarked
package dev.kvorum.operator.users.plan;

import org.jspecify.annotations.NullMarked;
