/**
 * Everything that a node keeps on disk: one RocksDB database per data directory, written by a single thread. A
 * directory is opened only after a check whether its files still hold everything that was ever acknowledged.
 *
 * <p>{@link dev.kvorum.storage.NodeStorage#open} returns the result of that check as a
 * {@link dev.kvorum.storage.Recovery}; if the directory can be used, it carries the
 * {@link dev.kvorum.storage.NodeStorage}. Invariants:
 *
 * <ul>
 *   <li>Each later open of an undamaged volume finds every acknowledged operation, or says that some may be missing.
 *   <li>A read that fails is never reported as "absent".
 *   <li>The files of a damaged volume are not changed, except for its count of starts when it is set aside.
 *   <li>No native handle is used after it was closed.
 * </ul>
 *
 * <p>The page {@code docs/internals/storage.md} explains what RocksDB checks by itself and what it does not. Imports
 * {@code core} values, its own sub-packages, and RocksDB.
 */
@NullMarked
package dev.kvorum.storage;

import org.jspecify.annotations.NullMarked;
