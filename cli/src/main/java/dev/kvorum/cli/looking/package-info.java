/** The commands that show a cluster. */
@NullMarked
package dev.kvorum.cli.looking;

import org.jspecify.annotations.NullMarked;
