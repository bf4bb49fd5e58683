/** The shell of the jobs: backups, rehearsals, restores and deletions. Only its own threads wait for the store. */
@NullMarked
package dev.kvorum.server.backup;

import org.jspecify.annotations.NullMarked;
