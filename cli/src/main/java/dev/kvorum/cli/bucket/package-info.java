/** The commands that read and write the keys of a bucket. */
@NullMarked
package dev.kvorum.cli.bucket;

import org.jspecify.annotations.NullMarked;
