/**
 * Redis's commands for HyperLogLogs, which estimate the number of distinct elements. A HyperLogLog is a string in
 * Redis's format, so it can be copied from and to Redis.
 */
@NullMarked
package dev.kvorum.core.redis.hyperloglog;

import org.jspecify.annotations.NullMarked;
