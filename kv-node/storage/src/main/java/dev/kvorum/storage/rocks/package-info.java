/**
 * The open RocksDB database: its options, keys and batches, and the hash tree over its objects.
 *
 * <p>Each native handle has one owner, which closes them in the reverse order of their creation. Imports
 * {@code storage.files}, {@code storage.commit} and {@code core} values.
 */
@NullMarked
package dev.kvorum.storage.rocks;

import org.jspecify.annotations.NullMarked;
