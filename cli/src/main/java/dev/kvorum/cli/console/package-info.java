/**
 * {@code kvorum console}: serves pages on the user's machine, and forwards a fixed list of their requests to the
 * cluster. The pages are this package's resources.
 */
@NullMarked
package dev.kvorum.cli.console;

import org.jspecify.annotations.NullMarked;
