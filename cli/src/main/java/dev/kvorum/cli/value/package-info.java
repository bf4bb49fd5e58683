/** Keys with values of any size, and the differences between two values. Nothing here knows a server or format. */
@NullMarked
package dev.kvorum.cli.value;

import org.jspecify.annotations.NullMarked;
