/**
 * What travels on connections between nodes: handshakes, frames, and the messages of the control loops.
 *
 * <p>Bytes from another node are not trusted: lengths are checked before memory is taken. Imports the messages and
 * codecs of the protocols.
 */
@NullMarked
package dev.kvorum.core.node.link;

import org.jspecify.annotations.NullMarked;
