package dev.kvorum.server.stream;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs a few blocking tasks at once, and the others in the order of their arrival. Idle threads end. */
final class Threads {

    private static final int IDLE_S = 10;
    private static final int STOP_S = 5;

    private final ThreadPoolExecutor pool;

    /** Runs one task at a time until it is resized. */
    Threads(String name, Scheduling scheduling) {
        ThreadFactory named = Thread.ofPlatform().daemon().name(name + "-", 0).factory();
        ThreadFactory threads = work -> named.newThread(() -> {
            scheduling.giveWay();
            work.run();
        });
        var ignoredAfterClose = new ThreadPoolExecutor.DiscardPolicy();
        pool = new ThreadPoolExecutor(
                1, 1, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads, ignoredAfterClose);
        pool.allowCoreThreadTimeOut(true);
    }

    void add(Runnable task) {
        pool.execute(task);
    }

    int waiting() {
        return pool.getQueue().size();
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
