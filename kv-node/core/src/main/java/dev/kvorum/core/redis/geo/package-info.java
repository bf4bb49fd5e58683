/**
 * Redis's commands for places on the earth. They work on sorted sets whose scores are geohashes, so nearby members have
 * nearby scores, and a search reads at most nine ranges of them. All nodes compute the same results, with
 * {@link java.lang.StrictMath}.
 */
@NullMarked
package dev.kvorum.core.redis.geo;

import org.jspecify.annotations.NullMarked;
