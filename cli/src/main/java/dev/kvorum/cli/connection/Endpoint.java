package dev.kvorum.cli.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Where one port of one node is dialled.
 *
 * @param name the name that its certificate must have, if that is not {@code host}; else empty
 */
record Endpoint(String host, int port, Optional<Tls> tls, String name) {

    private static final Duration CONNECT = Duration.ofSeconds(5);

    String origin() {
        boolean isBareIpv6 = host.contains(":") && !host.startsWith("[");
        return (tls.isPresent() ? "https://" : "http://") + (isBareIpv6 ? "[" + host + "]" : host) + ":" + port;
    }

    HttpClient client() {
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
        tls.ifPresent(trust -> client.sslContext(trust.context()).sslParameters(parameters()));
        return client.build();
    }

    Socket socket() throws IOException {
        Socket socket = tls.isPresent() ? tls.get().context().getSocketFactory().createSocket() : new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), (int) CONNECT.toMillis());
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(30_000);
            if (socket instanceof SSLSocket secure) {
                secure.setSSLParameters(parameters());
                secure.startHandshake();
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private SSLParameters parameters() {
        var parameters = new SSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (!name.isEmpty()) {
            // The JDK verifies the certificate against the name that it has asked for.
            parameters.setServerNames(List.of(new SNIHostName(name)));
        }
        return parameters;
    }
}
