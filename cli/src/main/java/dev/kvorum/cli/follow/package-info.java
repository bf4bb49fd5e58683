/** Migrations: makes a bucket equal to a Redis, in one pass or by following its changes until the cut-over. */
@NullMarked
package dev.kvorum.cli.follow;

import org.jspecify.annotations.NullMarked;
