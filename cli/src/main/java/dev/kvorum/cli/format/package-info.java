/** Keys with their values as JSON lines and CSV. Nothing here knows a cluster or reads a clock. */
@NullMarked
package dev.kvorum.cli.format;

import org.jspecify.annotations.NullMarked;
