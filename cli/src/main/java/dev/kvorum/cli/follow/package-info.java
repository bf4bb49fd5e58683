/** Keeps a bucket equal to a Redis that is being written, until the cut-over. */
@NullMarked
package dev.kvorum.cli.follow;

import org.jspecify.annotations.NullMarked;
