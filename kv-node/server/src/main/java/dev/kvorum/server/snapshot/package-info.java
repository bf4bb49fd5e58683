/**
 * Keeps the cuts that this node has pinned for exports, and reads from them. See {@code docs/internals/backup.md}.
 */
@NullMarked
package dev.kvorum.server.snapshot;

import org.jspecify.annotations.NullMarked;
