/**
 * Keeps all Kubernetes objects in memory and on disk, one file for each. Every change gets a number, its revision.
 *
 * <p>Invariants: revisions only grow, also over a restart. A change is on disk before a reader sees it. The JSON trees
 * that the store returns are shared, so callers must not modify them. Allowed imports: json.
 */
@NullMarked
package dev.kvorum.local.store;

import org.jspecify.annotations.NullMarked;
