/**
 * {@code MONITOR}: each node collects the commands that a user may see, and the monitor's node fetches them.
 */
@NullMarked
package dev.kvorum.server.resp.tools.monitor;

import org.jspecify.annotations.NullMarked;
