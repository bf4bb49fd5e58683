package dev.kvorum.e2e;

import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.TlsClient;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLSocket;

/** What a KVUser's Secret held at one time: all that a client needs to verify the nodes and to log in. */
record Binding(String host, String username, String password, String ca) {

    /** Begins TLS on a connection to a node, whose certificate must name {@link #host}. No session is resumed. */
    SSLSocket secure(Socket plain) throws IOException {
        return new TlsClient(ca, host).secure(plain);
    }

    RedisTalk overTls(String address, Duration timeout) throws IOException {
        return new RedisTalk(secure(RedisTalk.connect(address, RedisTalk.PORT, timeout)));
    }

    RedisTalk logIn(String address, Duration timeout) throws IOException {
        return overTls(address, timeout).prepare("AUTH", username, password);
    }

    @Override
    public String toString() {
        return username + "@" + host;
    }
}
