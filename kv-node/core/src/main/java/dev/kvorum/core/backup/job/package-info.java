/** The authority's record of backups, rehearsals, restores and deletions, and the changes that nodes ask for. */
@NullMarked
package dev.kvorum.core.backup.job;

import org.jspecify.annotations.NullMarked;
