/** The clients and checks of buckets that evict keys. */
@NullMarked
package dev.kvorum.sim.cache;

import org.jspecify.annotations.NullMarked;
