/** Keeps the order of requests, and lets those that wait share a round trip or a walk. It knows no socket. */
@NullMarked
package dev.kvorum.server.resp.order;

import org.jspecify.annotations.NullMarked;
