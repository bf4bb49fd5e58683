package dev.kvorum.benchmarks.servers;

import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Servers that already run. Their addresses are given on the command line as {@code HOST:PORT,HOST:PORT}. */
public record GivenServers(List<SocketAddress> addresses) implements Servers {

    public static GivenServers parse(String text) {
        List<SocketAddress> addresses = new ArrayList<>();
        for (String one : text.split(",", -1)) {
            int colon = one.lastIndexOf(':');
            if (colon < 1 || !one.substring(colon + 1).matches("[0-9]{1,5}")) {
                throw new IllegalArgumentException("--server takes HOST:PORT, not \"" + one + '"');
            }
            addresses.add(SocketAddress.inetSocketAddress(
                    Integer.parseInt(one.substring(colon + 1)), one.substring(0, colon)));
        }
        return new GivenServers(List.copyOf(addresses));
    }

    @Override
    public List<Long> pids() {
        return List.of();
    }

    @Override
    public void close() {
        // The servers keep running, because this program has not started them.
    }
}
