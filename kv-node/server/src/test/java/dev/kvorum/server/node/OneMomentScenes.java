package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The commands on a whole database of {@link DatabasesIT}, while other nodes write pairs of keys in transactions. */
record OneMomentScenes(OnRealNodes cluster) {
    private static final String SELECT = "SELECT 10;";
    private static final int WRITERS = 2;

    void run() {
        var isOver = new AtomicBoolean();
        List<CompletableFuture<Void>> writers = IntStream.rangeClosed(1, WRITERS)
                .mapToObj(node -> CompletableFuture.runAsync(() -> write(node, isOver), Thread::startVirtualThread))
                .toList();
        try {
            IntStream.range(0, 15).forEach(_ -> countsAndListingsHaveWholePairs());
            IntStream.range(0, 3).forEach(_ -> readsOfManyKeysShowOneMoment());
            readsOfLargeValuesShowOneMoment();
        } finally {
            isOver.set(true);
            writers.forEach(CompletableFuture::join);
        }
        assertThat(cluster.ask(0, "FLUSHALL")).containsExactly("+OK");
    }

    private void write(int node, AtomicBoolean isOver) {
        for (int number = 0; !isOver.get(); number++) {
            String pairs = "MSET l# v r# v first # last #;".replace("#", node + "-" + number);
            assertThat(cluster.ask(node, SELECT + pairs + pairs.replace('-', '+') + "PING"))
                    .containsOnly("+OK", "+PONG");
        }
    }

    private void countsAndListingsHaveWholePairs() {
        List<String> replies = cluster.ask(0, SELECT + "DBSIZE;KEYS *;FLUSHDB;DBSIZE");
        assertThat(replies.get(3)).isEqualTo("+OK");
        assertThat(Stream.of(1, 2, 4).map(replies::get)).allMatch(reply -> reply.matches("[:*]\\d*[02468]( .*)?"));
    }

    private void readsOfManyKeysShowOneMoment() {
        String others = " other".repeat(12_000);
        List<String> replies =
                cluster.ask(0, SELECT + "MSET first 0 last 0;MGET first" + others + " last;EXISTS first last" + others);
        assertThat(replies.get(2).replace(" $-1", "")).matches("\\*12002 (\\S+ \\S+) \\1");
        assertThat(replies.get(3)).isEqualTo(":2");
    }

    /** The values are too large for the reply to one request. */
    private void readsOfLargeValuesShowOneMoment() {
        String large = "x".repeat(200_000);
        cluster.ask(0, SELECT + "SET large " + large);

        String reply = cluster.ask(0, SELECT + "MGET first" + " large".repeat(70) + " last")
                .getLast();

        assertThat(reply.replace(" $200000 " + large, "")).matches("\\*72 (\\S+ \\S+) \\1");
    }
}
