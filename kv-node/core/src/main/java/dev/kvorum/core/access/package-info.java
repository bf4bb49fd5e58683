/**
 * Users, their rights, and the check of what they log in with. The authority stores these values, and the doors ask
 * them. No value keeps a password, and none prints a hash.
 *
 * <p>Imports {@code core.wire} and {@code core.ring}.
 */
@NullMarked
package dev.kvorum.core.access;

import org.jspecify.annotations.NullMarked;
