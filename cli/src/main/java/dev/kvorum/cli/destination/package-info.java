/** Writes keys into a bucket: small ones in batches, and large ones in steps. */
@NullMarked
package dev.kvorum.cli.destination;

import org.jspecify.annotations.NullMarked;
