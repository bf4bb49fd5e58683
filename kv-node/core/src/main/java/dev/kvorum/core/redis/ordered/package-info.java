/**
 * Redis's commands for collections that have an order: lists and sorted sets. A command first turns its bounds
 * into ranks, and then reads only those, so its cost follows its answer and not the size of the collection.
 */
@NullMarked
package dev.kvorum.core.redis.ordered;

import org.jspecify.annotations.NullMarked;
