/**
 * Moves pairs into and out of servers. It speaks RESP to Redis and Kvorum alike, because HTTP takes neither a moment of
 * expiry nor a large collection. Expiries never pass through this machine's clock.
 */
@NullMarked
package dev.kvorum.cli.transfer;

import org.jspecify.annotations.NullMarked;
