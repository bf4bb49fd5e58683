/** What a restore decides: which backup a new cluster loads and whether it fits, and which writes bring keys back
 * into a running cluster. */
@NullMarked
package dev.kvorum.core.backup.restore;

import org.jspecify.annotations.NullMarked;
