/**
 * Leader mode, which makes a bucket linearizable. The home of a shard wins a term, gets each write accepted by a
 * majority in the shard's journal, answers, and only then publishes the objects as ordinary replica writes. The rules
 * that comments name by number are in {@code docs/internals/leader.md}. Those with a T are in {@code
 * docs/internals/transactions.md}, and let leaders commit a transaction across slots together.
 */
@NullMarked
package dev.kvorum.core.leader;

import org.jspecify.annotations.NullMarked;
