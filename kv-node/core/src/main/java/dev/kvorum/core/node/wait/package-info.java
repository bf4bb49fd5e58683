/** Answers {@code WAIT} and {@code WAITAOF} at the client's node, from the acknowledgements and the homes' counts. */
@NullMarked
package dev.kvorum.core.node.wait;

import org.jspecify.annotations.NullMarked;
