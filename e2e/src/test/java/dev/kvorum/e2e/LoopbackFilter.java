package dev.kvorum.e2e;

import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Cleanup;
import dev.kvorum.testkit.Shell;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;

/**
 * Partitions the network between nodes of the stand-in with an nftables table of its own, until it is closed. Clients
 * and the operator still reach all nodes. The entries expire, in case the test hangs.
 */
final class LoopbackFilter implements AutoCloseable {

    private static final String TABLE = "table ip kvorum_e2e";

    private final Cleanup cleanup;

    LoopbackFilter(List<Node> oneSide, List<Node> otherSide) {
        this(oneSide, otherSide, 100);
    }

    /** Drops only this share of the packets, at random. */
    LoopbackFilter(List<Node> oneSide, List<Node> otherSide, int percent) {
        String chance = percent < 100 ? "numgen random mod 100 < " + percent : "";
        StringJoiner pairs = new StringJoiner(", ");
        for (Node one : oneSide) {
            for (Node other : otherSide) {
                pairs.add("%1$s . %2$s, %2$s . %1$s".formatted(address(one), address(other)));
            }
        }
        Shell.run("nft", """
                add %1$s {
                  set cut { type ipv4_addr . ipv4_addr; timeout 3m; elements = { %2$s }; }
                  chain input { type filter hook input priority 0; ip saddr . ip daddr @cut %3$s drop; }
                }""".formatted(TABLE, pairs, chance)).mustSucceed();
        cleanup = new Cleanup("nft delete " + TABLE);
    }

    /** Builds the library that the nodes need in {@code LD_PRELOAD}. Without it, packets do not show their sender. */
    static Path buildLibrary(Path home) {
        Path library = home.resolve("e2e/target/own-address.so");
        Shell.run(
                        "gcc",
                        "-std=gnu23",
                        "-shared",
                        "-fPIC",
                        "-o",
                        library.toString(),
                        home + "/e2e/src/test/resources/own-address.c")
                .mustSucceed();
        return library;
    }

    private static String address(Node node) {
        if (!InetAddress.ofLiteral(node.address()).isLoopbackAddress()) {
            throw new IllegalArgumentException(node + " is not on loopback");
        }
        return node.address();
    }

    @Override
    public void close() {
        cleanup.close();
    }
}
