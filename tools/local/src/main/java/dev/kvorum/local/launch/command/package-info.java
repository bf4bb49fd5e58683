/** The command lines of {@code ./kvorum} that concern the local cluster, and the two ways in which a command fails. */
@NullMarked
package dev.kvorum.local.launch.command;

import org.jspecify.annotations.NullMarked;
