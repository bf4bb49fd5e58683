/**
 * Removes deleted and expired keys from the disks, once every replica provably holds their tombstones. This wait has no
 * timeout, so a deleted value cannot come back, however long a replica was away. See {@code docs/internals/repair.md}.
 */
@NullMarked
package dev.kvorum.core.removal;

import org.jspecify.annotations.NullMarked;
