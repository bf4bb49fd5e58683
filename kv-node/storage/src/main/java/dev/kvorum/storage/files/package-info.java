/**
 * The small files that a data directory has beside those of RocksDB. They hold the ids of node and volume, the count of
 * starts, and the last acknowledged commit number. The package also has the lock that keeps other processes out, and a
 * reader that finds the damaged place in a RocksDB log.
 *
 * <p>Invariants: every file whose content matters carries a checksum, so that damage is noticed. A change that must
 * survive a power cut is synced, with its directory, before the call returns. Imports {@code core.ring},
 * {@code storage.commit} and the JDK.
 */
@NullMarked
package dev.kvorum.storage.files;

import org.jspecify.annotations.NullMarked;
