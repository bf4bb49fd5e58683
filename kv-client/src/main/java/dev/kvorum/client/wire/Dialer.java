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

    /** HTTP/2's own default. A paused watch buffers this much, and the default of Vert.x depends on its version. */
    private static final int HTTP2_WINDOW_BYTES = 65_535;

    static Dialer of(Vertx vertx, Access access, long silenceMs) {
        int connectMs = (int) Math.max(1, Math.min(silenceMs, Integer.MAX_VALUE));
        NetClientOptions resp = new NetClientOptions().setConnectTimeout(connectMs);
        HttpClientOptions http = new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setConnectTimeout(connectMs);
        http.getInitialSettings().setInitialWindowSize(HTTP2_WINDOW_BYTES);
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
