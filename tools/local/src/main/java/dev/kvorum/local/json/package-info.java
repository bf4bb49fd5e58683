/**
 * Reads, navigates and changes Kubernetes objects as trees of Jackson nodes, without a Java type for each kind.
 *
 * <p>Invariant: a parsed integer is an {@code IntNode} if it fits, else a {@code LongNode}, so equal documents give
 * equal trees. Allowed imports: Jackson.
 */
@NullMarked
package dev.kvorum.local.json;

import org.jspecify.annotations.NullMarked;
