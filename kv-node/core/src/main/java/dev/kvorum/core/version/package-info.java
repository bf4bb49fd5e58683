/**
 * What is stored under a key: one or more concurrent values (siblings), and the version, which is the set of writes
 * that these values reflect. Each write has a unique id, its dot.
 *
 * <p>Source: dotted version vectors (Preguiça, Baquero, Almeida, Fonte, Gonçalves: "Dotted Version Vectors: Logical
 * Clocks for Optimistic Replication", 2010). Here an actor lives no longer than one process, and numbers its writes to
 * all keys in one sequence.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>An object's version covers the dot of each of its siblings, and siblings are sorted by dot.
 *   <li>Equal sets of dots have equal versions.
 *   <li>A dot never names two values, and all values are immutable.
 * </ul>
 *
 * <p>Imports only {@code core.step} and {@code core.wire}.
 */
@NullMarked
package dev.kvorum.core.version;

import org.jspecify.annotations.NullMarked;
