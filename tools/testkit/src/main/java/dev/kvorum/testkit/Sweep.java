package dev.kvorum.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends one command for each of many numbered keys, in pipelines, and repeats those that fail. It fills a cluster, and
 * reads it back. Several threads call the command and the listener at once.
 *
 * @param name for errors, and for the lines that show the progress
 */
public record Sweep(String name, IntFunction<byte[][]> command, Listener listener) {

    private static final int PROGRESS_SECONDS = 15;

    /** Hears each reply that is no error. */
    public interface Listener {
        void onReply(int key, byte @Nullable [] value);
    }

    /** Opens the connections for one share of the keys. They are numbered from 0, and a retry adds 1. */
    public interface Connector {
        RedisTalk connect(int number) throws IOException;
    }

    /** What follows a pipeline in which a command has failed. */
    public enum Retry {
        /** A broken connection fails the sweep. */
        SAME_CONNECTION,
        NEXT_CONNECTION
    }

    /**
     * New nodes let large pipelines time out, so pipelines grow by {@code minPipeline} commands at a time, and begin
     * small again after a failure.
     *
     * @param connections for each share
     * @param maxTries how many pipelines may fail in a row
     */
    public record Shape(int connections, int minPipeline, int maxPipeline, Retry retry, int maxTries, Duration pause) {}

    /** Sends each share of the keys through its connector, and returns when all commands have succeeded. */
    public void run(Shape shape, List<Connector> connectors, List<int[]> shares) {
        var done = new AtomicLong();
        List<FutureTask<Boolean>> tasks = new ArrayList<>();
        for (int share = 0; share < shares.size(); share++) {
            int[] keys = shares.get(share);
            Connector connector = connectors.get(share);
            var next = new AtomicInteger();
            IntFunction<IntStream> take = count -> {
                int from = Math.min(keys.length, next.getAndAdd(count));
                done.addAndGet(Math.min(count, keys.length - from));
                return Arrays.stream(keys, from, Math.min(keys.length, from + count));
            };
            for (int number = 0; number < shape.connections; number++) {
                int own = number;
                tasks.add(new FutureTask<>(() -> work(shape, tries -> connector.connect(own + tries), take), true));
                Thread.ofPlatform().daemon().start(tasks.getLast());
            }
        }
        long all = shares.stream().mapToLong(keys -> keys.length).sum();
        while (!tasks.isEmpty()) {
            try {
                tasks.getFirst().get(PROGRESS_SECONDS, TimeUnit.SECONDS);
                tasks.removeFirst();
            } catch (TimeoutException stillWorking) {
                System.err.println("  " + name + ": " + done.get() + " of " + all);
            } catch (ExecutionException | InterruptedException failed) {
                throw new IllegalStateException(name + " failed: " + failed.getMessage(), failed);
            }
        }
    }

    private void work(Shape shape, Connector connector, IntFunction<IntStream> take) {
        List<Integer> left = new ArrayList<>();
        RedisTalk talk = null;
        int size = shape.minPipeline;
        int tries = 0;
        try {
            while (!left.isEmpty() || left.addAll(take.apply(size).boxed().toList())) {
                try {
                    talk = talk == null ? connector.connect(tries) : talk;
                    pipeline(talk, left.subList(0, Math.min(size, left.size())));
                    size = Math.min(shape.maxPipeline, size + shape.minPipeline);
                    tries = 0;
                } catch (IOException failed) {
                    boolean reconnects = shape.retry == Retry.NEXT_CONNECTION;
                    if (++tries == shape.maxTries || !(reconnects || failed instanceof RedisTalk.ErrorReply)) {
                        throw new UncheckedIOException(failed);
                    }
                    if (reconnects && talk != null) {
                        talk.close();
                        talk = null;
                    }
                    size = shape.minPipeline;
                    Pause.of(shape.pause);
                }
            }
        } finally {
            if (talk != null) {
                talk.close();
            }
        }
    }

    /** Removes the keys whose commands succeed. An error reply is thrown only after all replies have been read. */
    private void pipeline(RedisTalk talk, List<Integer> keys) throws IOException {
        for (int key : keys) {
            talk.write(command.apply(key));
        }
        RedisTalk.ErrorReply refused = null;
        for (Iterator<Integer> each = keys.iterator(); each.hasNext(); ) {
            try {
                listener.onReply(each.next(), talk.value());
                each.remove();
            } catch (RedisTalk.ErrorReply error) {
                refused = error;
            }
        }
        if (refused != null) {
            throw refused;
        }
    }
}
