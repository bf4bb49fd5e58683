/** What all subcommands share: options, connection, terminal and exit codes. */
@NullMarked
package dev.kvorum.cli.frame;

import org.jspecify.annotations.NullMarked;
