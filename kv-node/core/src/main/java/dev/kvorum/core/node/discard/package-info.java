/**
 * Decides when a node may discard data of its own accord: a damaged volume, so that it is rebuilt, or the former store
 * beside a new volume, when the disk is full. {@link dev.kvorum.core.node.discard.Discard} is the machine.
 *
 * <p>Invariants, where W is the lowest that any bucket ever had:
 *
 * <ul>
 *   <li>When a node discards data, each of its shards has N−W+1 complete replicas on other nodes that have not given
 *       up their volumes. Every acknowledged write is on one of them. Only a disk that fails after its node has
 *       answered the roll call can leave fewer.
 *   <li>A node that has given up its volume confirms no roll call, and one that confirms a roll call first ends its
 *       own. So of two damaged nodes that share a shard, only one goes at a time.
 *   <li>If W is above 1 and all nodes can reach each other, every damaged volume is given up in the end.
 * </ul>
 */
@NullMarked
package dev.kvorum.core.node.discard;

import org.jspecify.annotations.NullMarked;
