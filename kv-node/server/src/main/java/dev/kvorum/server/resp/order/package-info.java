/** Keeps the order of one connection's requests, and lets those that wait share a round trip. It knows no socket. */
@NullMarked
package dev.kvorum.server.resp.order;

import org.jspecify.annotations.NullMarked;
