/** Applications that use a leader bucket, each with the check of what it was promised. */
@NullMarked
package dev.kvorum.e2e.leader;

import org.jspecify.annotations.NullMarked;
