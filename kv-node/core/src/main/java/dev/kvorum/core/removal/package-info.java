/**
 * Removes deleted and expired keys from the disks, once every replica provably holds their tombstones. No time-out
 * stands in for that proof, so nothing comes back however long a replica was away. See {@code
 * docs/internals/removal.md}.
 */
@NullMarked
package dev.kvorum.core.removal;

import org.jspecify.annotations.NullMarked;
