/** The files of the keys directory that say where backups lie, and how to reach and decrypt them. */
@NullMarked
package dev.kvorum.keys.backup;

import org.jspecify.annotations.NullMarked;
