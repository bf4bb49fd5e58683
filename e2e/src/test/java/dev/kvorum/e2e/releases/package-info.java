/** Lets the programs of each release write volumes, backups and exports, and reads them with today's. */
@NullMarked
package dev.kvorum.e2e.releases;

import org.jspecify.annotations.NullMarked;
