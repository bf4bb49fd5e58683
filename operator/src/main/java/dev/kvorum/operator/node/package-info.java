/**
 * Client of the nodes' admin API (port 9600, JSON). It asks a node for its state, sends it the bootstrap document, and
 * asks the authority (the cluster's Raft group) for changes under a session.
 *
 * <p>Unknown fields in answers are ignored, so that an older operator understands newer nodes. Nothing here decides
 * anything. Imports no other package of the operator.
 */
@NullMarked
package dev.kvorum.operator.node;

import org.jspecify.annotations.NullMarked;
