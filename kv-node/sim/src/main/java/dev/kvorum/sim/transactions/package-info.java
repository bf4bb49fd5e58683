/**
 * The clients of a {@code crossSlot} bucket, and the checkers of invariants X1 to X4 of {@code
 * docs/internals/testing.md}. {@link dev.kvorum.sim.transactions.TransactionRun} is the entry.
 */
@NullMarked
package dev.kvorum.sim.transactions;

import org.jspecify.annotations.NullMarked;
