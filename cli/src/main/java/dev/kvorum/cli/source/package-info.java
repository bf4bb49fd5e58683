/** Reads the keys of a Redis or a bucket, and changes nothing. Expiries never pass through this machine's clock. */
@NullMarked
package dev.kvorum.cli.source;

import org.jspecify.annotations.NullMarked;
