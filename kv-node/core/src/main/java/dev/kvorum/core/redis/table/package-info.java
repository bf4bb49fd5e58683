/** Joins the families of Redis commands into one table. */
@NullMarked
package dev.kvorum.core.redis.table;

import org.jspecify.annotations.NullMarked;
