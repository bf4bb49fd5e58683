/** What the command prints: tables, JSON, progress and failures. */
@NullMarked
package dev.kvorum.cli.output;

import org.jspecify.annotations.NullMarked;
