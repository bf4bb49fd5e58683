/**
 * Client of the nodes' admin API (port 9600, JSON). It asks nodes for their state, tells empty nodes to form or join a
 * cluster, and sends changes of buckets and shards to the authority.
 *
 * <p>Unknown fields in answers are ignored, so that an older operator understands newer nodes. Nothing here decides
 * anything. Imports no other package of the operator.
 */
@NullMarked
package dev.kvorum.operator.node;

import org.jspecify.annotations.NullMarked;
