/**
 * The HTTP door for clients. It reads and writes values by bucket and key, with contexts, ETags and consistency levels.
 * It also has a simple JSON API without versions, and shows the ring.
 *
 * <p>Requests are routed by comparing strings, and the paths of single keys are tried first. An unknown parameter,
 * {@code Kvorum-*} header, method or path gets an error that names it, and is never ignored. The size limit of a body
 * is enforced while it arrives. Each instance of these classes is used by one event loop only. Imports {@code
 * server.web}, {@code server.door}, {@code server.json}, {@code server.config}, {@code server.metrics} and {@code core}
 * values.
 */
@NullMarked
package dev.kvorum.server.http;

import org.jspecify.annotations.NullMarked;
