/**
 * Copies the objects of a range of slots from one store into another, as a stream of stored bytes that the target
 * writes into table files and ingests. {@link dev.kvorum.storage.transfer.Transfers} is the entrance. Invariants:
 *
 * <ul>
 *   <li>After a crash a range holds all objects of an import or none, and the hash tree matches them.
 *   <li>An import never replaces or hides an object.
 *   <li>An open notices a manifest that has lost an ingestion.
 * </ul>
 *
 * <p>Imports the other sub-packages of {@code storage}, {@code core} values, and RocksDB.
 */
@NullMarked
package dev.kvorum.storage.transfer;

import org.jspecify.annotations.NullMarked;
