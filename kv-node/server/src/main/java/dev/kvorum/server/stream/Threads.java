package dev.kvorum.server.stream;

import dev.kvorum.server.background.BackgroundShell;
import io.netty.channel.IoHandlerFactory;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs blocking tasks on {@link StreamThread}s. Idle threads end. */
final class Threads {

    private static final int IDLE_S = 10;
    private static final int STOP_S = 5;

    private final ThreadPoolExecutor pool;

    private Threads(int kept, int most, BlockingQueue<Runnable> waiting, ThreadFactory threads) {
        pool = new ThreadPoolExecutor(kept, most, IDLE_S, TimeUnit.SECONDS, waiting, threads);
        pool.allowCoreThreadTimeOut(true);
    }

    /** Runs one task at a time until it is resized, and the others in the order of their arrival. */
    static Threads inOrder(ThreadFactory threads) {
        return new Threads(1, 1, new LinkedBlockingQueue<>(), threads);
    }

    /** Runs so many tasks at once, and refuses further ones. */
    static Threads atOnce(int most, ThreadFactory threads) {
        return new Threads(0, most, new SynchronousQueue<>(), threads);
    }

    static ThreadFactory named(String name, IoHandlerFactory transport, BackgroundShell background) {
        AtomicInteger numbers = new AtomicInteger();
        return work -> {
            Runnable beforeCompilers = () -> {
                background.giveWay();
                work.run();
            };
            return new StreamThread(beforeCompilers, name + "-" + numbers.getAndIncrement(), transport);
        };
    }

    /** Returns false if the task is refused, as all are after {@link #close}. */
    boolean add(Runnable task) {
        try {
            pool.execute(task);
            return true;
        } catch (RejectedExecutionException refused) {
            return false;
        }
    }

    /** Changes the number of tasks that run at once. Those that have begun go on. For one thread only. */
    void resize(int atOnce) {
        if (atOnce > pool.getMaximumPoolSize()) {
            pool.setMaximumPoolSize(atOnce);
            pool.setCorePoolSize(atOnce);
        } else if (atOnce < pool.getMaximumPoolSize()) {
            pool.setCorePoolSize(atOnce);
            pool.setMaximumPoolSize(atOnce);
        }
    }

    /** Takes no more tasks, and waits a while for the others. An interrupt would close the files that they use. */
    void close() throws InterruptedException {
        pool.shutdown();
        var _ = pool.awaitTermination(STOP_S, TimeUnit.SECONDS);
    }
}
