/**
 * The side of an export's snapshot that runs on the client's node. It has the homes pin their shards, and passes reads
 * on to them. See {@code docs/internals/backup.md}.
 */
@NullMarked
package dev.kvorum.server.resp.tools.snapshot;

import org.jspecify.annotations.NullMarked;
