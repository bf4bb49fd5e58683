/**
 * {@code INFO}, {@code LATENCY}, {@code SLOWLOG} and the other statistics, of the node or of the cluster.
 */
@NullMarked
package dev.kvorum.server.resp.tools.stats;

import org.jspecify.annotations.NullMarked;
