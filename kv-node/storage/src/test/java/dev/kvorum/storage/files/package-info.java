/** Tests of the metadata files and the lock that a data directory has beside RocksDB's files. */
@NullMarked
package dev.kvorum.storage.files;

import org.jspecify.annotations.NullMarked;
