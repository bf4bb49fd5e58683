/**
 * Runs the jobs that the authority has recorded: backups, rehearsals, restores and deletions. Every node takes ranges,
 * and the authority's leader opens and closes each job. See {@code docs/internals/backup.md}.
 */
@NullMarked
package dev.kvorum.core.node.backup;

import org.jspecify.annotations.NullMarked;
