/** What a backup store holds, and the rules by which backups are chosen, built on, merged and deleted. */
@NullMarked
package dev.kvorum.core.backup.catalogue;

import org.jspecify.annotations.NullMarked;
