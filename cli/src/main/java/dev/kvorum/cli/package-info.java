/** The command {@code kvorum}. Only this package knows all subcommands. */
@NullMarked
package dev.kvorum.cli;

import org.jspecify.annotations.NullMarked;
