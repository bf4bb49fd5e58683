/**
 * The open RocksDB database: its options, keys and batches, and the hash tree over its objects.
 *
 * <p>Each native handle has one owner, which closes them in the reverse order of their creation. Imports {@code
 * storage.files} and {@code storage.commit}.
 */
@NullMarked
package dev.kvorum.storage.rocks;

import org.jspecify.annotations.NullMarked;
