/**
 * What the HTTP API for clients and the admin API have in common: a server with limits, bounded bodies, strict
 * parameters, complete answers and errors.
 *
 * <p>It does not know what requests mean. Imports {@code server.json}, {@code server.config} and
 * {@code server.metrics}.
 */
@NullMarked
package dev.kvorum.server.web;

import org.jspecify.annotations.NullMarked;
