/** Tests of the group commit, against a fake database in memory. */
@NullMarked
package dev.kvorum.storage.commit;

import org.jspecify.annotations.NullMarked;
