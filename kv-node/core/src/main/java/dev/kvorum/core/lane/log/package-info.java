/** What a lane and the rest of its node tell each other about the change log. */
@NullMarked
package dev.kvorum.core.lane.log;

import org.jspecify.annotations.NullMarked;
