/** The commands of pub/sub and the waiting of blocking commands. See {@code docs/internals/pubsub.md}. */
@NullMarked
package dev.kvorum.server.resp.pubsub;

import org.jspecify.annotations.NullMarked;
