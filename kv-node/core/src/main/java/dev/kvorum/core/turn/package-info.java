/** Lets work wait for a later turn of its event loop, and decides what runs next. The shell measures the time. */
@NullMarked
package dev.kvorum.core.turn;

import org.jspecify.annotations.NullMarked;
