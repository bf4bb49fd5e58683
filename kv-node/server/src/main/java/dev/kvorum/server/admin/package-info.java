/**
 * The admin door: health checks, metrics, and the state of the node and the cluster. Through it administrators also
 * bootstrap a cluster, drain a node, and submit commands to the authority. {@code Routes} lists every request.
 *
 * <p>Its port opens before the store does, so that a node that cannot start can say why. Health and metrics are open to
 * everybody; everything else needs the bearer token if one is configured. Imports {@code server.web},
 * {@code server.door}, {@code server.json}, {@code server.config}, {@code server.memory}, {@code server.metrics} and
 * {@code core}.
 */
@NullMarked
package dev.kvorum.server.admin;

import org.jspecify.annotations.NullMarked;
