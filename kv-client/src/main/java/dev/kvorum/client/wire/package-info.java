/** Connections to nodes, over RESP and HTTP/2. All run on the client's event loop. Not for use by applications. */
@NullMarked
package dev.kvorum.client.wire;

import org.jspecify.annotations.NullMarked;
