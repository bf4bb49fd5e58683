/**
 * Chooses the node for each request, and decides about deadlines and retries. A write is sent again only if all its
 * earlier attempts are known to have had no effect, or carried the same idempotency key. Not for use by applications.
 */
@NullMarked
package dev.kvorum.client.route;

import org.jspecify.annotations.NullMarked;
