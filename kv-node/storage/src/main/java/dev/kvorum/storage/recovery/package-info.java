/**
 * Inspects a store before it is used, creates an empty one, and puts that in the place of a damaged one.
 *
 * <p>An inspection changes no file, and a store gets its name only when it is complete. Imports {@code storage.rocks},
 * {@code storage.commit} and {@code storage.files}.
 */
@NullMarked
package dev.kvorum.storage.recovery;

import org.jspecify.annotations.NullMarked;
