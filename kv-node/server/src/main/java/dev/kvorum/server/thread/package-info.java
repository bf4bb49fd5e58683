/**
 * The threads and clocks of a node: a Vert.x context for each event loop, and the workers for tasks that block. Of the
 * server's other packages, it imports only {@code net}.
 */
@NullMarked
package dev.kvorum.server.thread;

import org.jspecify.annotations.NullMarked;
