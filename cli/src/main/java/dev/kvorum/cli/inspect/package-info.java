/** The commands that show a cluster. */
@NullMarked
package dev.kvorum.cli.inspect;

import org.jspecify.annotations.NullMarked;
