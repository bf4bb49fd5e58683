/**
 * Pub/sub, keyspace notifications and blocking commands. Each node has one {@code Broker}, which knows what the clients
 * of all nodes listen to. Nothing here is stored. See {@code docs/internals/pubsub.md}.
 */
@NullMarked
package dev.kvorum.core.pubsub;

import org.jspecify.annotations.NullMarked;
