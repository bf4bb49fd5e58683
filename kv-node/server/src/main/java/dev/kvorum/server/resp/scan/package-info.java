/**
 * {@code SCAN} over the whole cluster: options, patterns, pages, and cursors that mean the same on every node (decision
 * 0011). Within {@code resp}, it imports {@code resp.connection} and {@code resp.wire}.
 */
@NullMarked
package dev.kvorum.server.resp.scan;

import org.jspecify.annotations.NullMarked;
