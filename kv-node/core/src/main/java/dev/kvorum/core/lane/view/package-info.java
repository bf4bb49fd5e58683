/** The values by which a client's node reads a view: a database as it was at one moment. */
@NullMarked
package dev.kvorum.core.lane.view;

import org.jspecify.annotations.NullMarked;
