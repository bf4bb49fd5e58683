/**
 * The keys of a node: what it has read from its keys directory, the TLS contexts and signatures made of that, and which
 * connections to other nodes use which key. Package {@code net} puts them on the sockets.
 */
@NullMarked
package dev.kvorum.server.keyring;

import org.jspecify.annotations.NullMarked;
