package dev.kvorum.benchmarks.dataset;

import dev.kvorum.benchmarks.servers.Pause;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends one command for each of many keys, in deep pipelines, and repeats those that fail. New nodes let large
 * pipelines time out, so these begin small, and again after a failure.
 */
public final class Sweep {

    /** What is sent for a key. Several threads call it at once. */
    public interface Command {
        void send(RespLink link, int key) throws IOException;
    }

    /** Hears each reply that is no error. Several threads call it at once. */
    public interface Listener {
        void onReply(int key, byte @Nullable [] value);
    }

    private static final int LINKS_PER_NODE = 4;
    private static final int LEAST_PIPELINE = 8;
    private static final int MOST_PIPELINE = 160;
    private static final int MOST_TRIES = 60;
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int PROGRESS_SECONDS = 15;
    private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

    private final String name;
    private final int database;
    private final Command command;
    private final Listener listener;
    private final AtomicLong done = new AtomicLong();

    /**
     * @param name for the lines that show the progress
     */
    public Sweep(String name, Command command, Listener listener) {
        this(name, 0, command, listener);
    }

    public Sweep(String name, int database, Command command, Listener listener) {
        this.name = name;
        this.database = database;
        this.command = command;
        this.listener = listener;
    }

    /** Sends each node the commands for its keys, and returns when all have succeeded. */
    public void run(List<SocketAddress> nodes, List<int[]> keysOfNode) {
        List<CompletableFuture<Void>> links = new ArrayList<>();
        for (int node = 0; node < keysOfNode.size(); node++) {
            SocketAddress address = nodes.get(node);
            int[] keys = keysOfNode.get(node);
            AtomicInteger next = new AtomicInteger();
            for (int link = 0; link < LINKS_PER_NODE; link++) {
                links.add(CompletableFuture.runAsync(() -> work(address, keys, next), THREADS));
            }
        }
        long all = keysOfNode.stream().mapToLong(keys -> keys.length).sum();
        links.forEach(link -> await(link, all));
    }

    private void await(CompletableFuture<Void> link, long all) {
        try {
            while (!link.thenApply(over -> true)
                    .completeOnTimeout(false, PROGRESS_SECONDS, TimeUnit.SECONDS)
                    .join()) {
                System.out.println("  " + name + ": " + done.get() + " of " + all);
            }
        } catch (CompletionException failed) {
            throw new IllegalStateException(name + " failed: " + failed.getMessage(), failed);
        }
    }

    private void work(SocketAddress node, int[] keys, AtomicInteger next) {
        try (RespLink link = RespLink.to(node, database)) {
            int size = LEAST_PIPELINE;
            for (int from = next.getAndAdd(size); from < keys.length; from = next.getAndAdd(size)) {
                int tries = insist(link, Arrays.copyOfRange(keys, from, Math.min(keys.length, from + size)));
                size = tries > 1 ? LEAST_PIPELINE : Math.min(MOST_PIPELINE, size + LEAST_PIPELINE);
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** Returns how many pipelines it took until the commands for all keys had succeeded. */
    private int insist(RespLink link, int[] keys) throws IOException {
        int[] left = pipeline(link, keys, 1);
        int tries = 1;
        while (left.length > 0) {
            Pause.of(PAUSE);
            left = pipeline(link, left, ++tries);
        }
        return tries;
    }

    /** Returns the keys whose commands failed. */
    private int[] pipeline(RespLink link, int[] keys, int tries) throws IOException {
        for (int key : keys) {
            command.send(link, key);
        }
        IntStream.Builder failed = IntStream.builder();
        for (int key : keys) {
            try {
                listener.onReply(key, link.reply());
                done.incrementAndGet();
            } catch (RespLink.ErrorReply error) {
                if (tries == MOST_TRIES) {
                    throw new IOException(error.getMessage(), error);
                }
                failed.add(key);
            }
        }
        return failed.build().toArray();
    }
}
