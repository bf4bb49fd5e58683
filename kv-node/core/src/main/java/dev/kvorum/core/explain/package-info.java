/**
 * Records what a lane does for a request that asks for an explanation. The protocols say which ids belong to the
 * request; the rest is read from the messages that are really sent and received. Nothing here changes what a lane does.
 */
@NullMarked
package dev.kvorum.core.explain;

import org.jspecify.annotations.NullMarked;
