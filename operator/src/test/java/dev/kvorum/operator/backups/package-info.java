/** Tests of backups and restores, as whole passes against the fakes. */
@NullMarked
package dev.kvorum.operator.backups;

import org.jspecify.annotations.NullMarked;
