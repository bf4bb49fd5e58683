/**
 * The HTTP code that the client API and the admin API share. It has a server with limits on connections and bodies,
 * strict parsing of query parameters, and helpers that send answers and errors.
 *
 * <p>It does not know what requests mean. Imports {@code server.door}, {@code server.json}, {@code server.config},
 * {@code server.memory}, {@code server.metrics}, {@code server.net} and {@code core} values.
 */
@NullMarked
package dev.kvorum.server.web;

import org.jspecify.annotations.NullMarked;
