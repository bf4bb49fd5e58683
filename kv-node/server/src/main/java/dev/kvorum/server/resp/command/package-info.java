/**
 * The Redis commands: their table, and one class for each family. Within {@code resp}, it imports
 * {@code resp.connection}, {@code resp.scan} and {@code resp.wire}.
 */
@NullMarked
package dev.kvorum.server.resp.command;

import org.jspecify.annotations.NullMarked;
