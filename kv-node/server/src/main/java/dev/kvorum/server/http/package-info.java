/**
 * The HTTP API for clients: values by bucket and key with contexts, ETags and consistency levels, the plain JSON API,
 * and the ring.
 *
 * <p>Paths are matched by comparing strings, those of keys first. An unknown parameter, {@code Kvorum-*} header, method
 * or path is refused by name, never ignored. Bodies are bounded while they arrive. Each object belongs to one event
 * loop. Imports {@code server.web}, {@code server.door}, {@code server.json}, {@code server.config},
 * {@code server.metrics} and {@code core} values.
 */
@NullMarked
package dev.kvorum.server.http;

import org.jspecify.annotations.NullMarked;
