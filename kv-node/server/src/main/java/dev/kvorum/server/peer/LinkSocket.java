package dev.kvorum.server.peer;

import io.vertx.core.net.NetSocket;

/** A connection of a {@link PeerLink}, with the event loop that owns it. */
record LinkSocket(NetSocket socket, PeerLinks.Listener loop) {}
