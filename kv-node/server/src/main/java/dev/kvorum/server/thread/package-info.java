/**
 * The threads and clocks of a node: a Vert.x context for each event loop, and the workers for tasks that block. Imports
 * no other package of the server.
 */
@NullMarked
package dev.kvorum.server.thread;

import org.jspecify.annotations.NullMarked;
