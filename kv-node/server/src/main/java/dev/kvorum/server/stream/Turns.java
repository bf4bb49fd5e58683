package dev.kvorum.server.stream;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs a few blocking tasks at once, and the others in the order of their arrival. An idle node has no such threads. */
final class Turns {

    private static final int IDLE_S = 10;
    private static final int STOP_S = 5;

    private final ThreadPoolExecutor pool;

    private Turns(int atOnce, ThreadFactory threads) {
        var ignoredAfterClose = new ThreadPoolExecutor.DiscardPolicy();
        pool = new ThreadPoolExecutor(
                atOnce, atOnce, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads, ignoredAfterClose);
        pool.allowCoreThreadTimeOut(true);
    }

    static Turns of(String name, int atOnce) {
        return new Turns(atOnce, threads(name));
    }

    static Turns ofLowPriority(String name, int atOnce) {
        ThreadFactory threads = threads(name);
        return new Turns(
                atOnce,
                work -> threads.newThread(() -> {
                    LowPriority.take();
                    work.run();
                }));
    }

    private static ThreadFactory threads(String name) {
        return Thread.ofPlatform().daemon().name(name + "-", 0).factory();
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
