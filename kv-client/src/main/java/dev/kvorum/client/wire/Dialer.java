package dev.kvorum.client.wire;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;

/** The Vert.x clients that open connections under one {@link Access}. Over TLS, both verify the node's name. */
record Dialer(Access access, NetClient resp, HttpClientAgent http) {

    static Dialer of(Vertx vertx, Access access, long silenceMs) {
        int connectMs = (int) Math.max(1, Math.min(silenceMs, Integer.MAX_VALUE));
        NetClientOptions resp = new NetClientOptions().setConnectTimeout(connectMs);
        HttpClientOptions http = new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setConnectTimeout(connectMs);
        if (access.usesTls()) {
            access.applyTo(resp.setHostnameVerificationAlgorithm("HTTPS"));
            access.applyTo(http.setVerifyHost(true).setUseAlpn(true));
        }
        return new Dialer(access, vertx.createNetClient(resp), vertx.createHttpClient(http));
    }

    /** Closes the connections too. */
    Future<Void> close() {
        return Future.join(resp.close(), http.close()).mapEmpty();
    }
}
