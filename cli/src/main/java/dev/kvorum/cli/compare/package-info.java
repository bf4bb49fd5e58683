/** Compares a Redis with a bucket, before and after a migration. It writes to neither. */
@NullMarked
package dev.kvorum.cli.compare;

import org.jspecify.annotations.NullMarked;
