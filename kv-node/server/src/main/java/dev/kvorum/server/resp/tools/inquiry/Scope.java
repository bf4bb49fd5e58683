package dev.kvorum.server.resp.tools.inquiry;

import dev.kvorum.server.resp.connection.RespConnection;

/** What a client takes for the server: its node, or on the single endpoint the cluster. */
public enum Scope {
    NODE,
    CLUSTER;

    public static Scope of(RespConnection connection) {
        return connection.client().isAtEndpoint() ? CLUSTER : NODE;
    }
}
