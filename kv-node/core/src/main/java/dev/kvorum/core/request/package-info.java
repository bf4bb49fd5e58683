/**
 * Client requests and their replies, in one form for both HTTP and the Redis protocol (RESP).
 *
 * <p>The HTTP and RESP servers translate to and from these values. The values also cross the network when a node
 * forwards a request. Imports {@code core.wire}, {@code core.ring}, {@code core.resp} and {@code core.version}.
 */
@NullMarked
package dev.kvorum.core.request;

import org.jspecify.annotations.NullMarked;
