/** Tests of the committer, against a fake database in memory. */
@NullMarked
package dev.kvorum.storage.commit;

import org.jspecify.annotations.NullMarked;
