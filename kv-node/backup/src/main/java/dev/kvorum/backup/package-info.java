/**
 * Writes and reads the files of backups; {@code docs/internals/backup.md} has their format. All calls block, so they
 * belong on a worker thread, and all trouble is a {@code BackupFailure}.
 */
@NullMarked
package dev.kvorum.backup;

import org.jspecify.annotations.NullMarked;
