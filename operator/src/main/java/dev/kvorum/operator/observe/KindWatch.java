package dev.kvorum.operator.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Lists and watches one kind in one namespace, or in all, until its thread is interrupted. Where the kind or a
 * permission is missing it warns once, knows nothing, and keeps trying. An informer would log errors instead, and go on
 * serving what it last saw.
 */
public final class KindWatch<T extends HasMetadata> implements Runnable {

    private static final String ALL = Constants.WATCH_ALL_NAMESPACES;

    private static final Logger LOG = Logger.getLogger(KindWatch.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

    /** A watch that has lost its permission reconnects for ever without a word, so it is begun anew this often. */
    private static final Duration RELIST = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Class<T> type;
    private final String namespace;
    private final Runnable onListed;
    private final BiConsumer<Watcher.Action, T> onChanged;
    private volatile @Nullable Map<String, T> byUid;
    private String lastCause = "";

    public KindWatch(
            KubernetesClient client,
            Class<T> type,
            String namespace,
            Runnable onListed,
            BiConsumer<Watcher.Action, T> onChanged) {
        this.client = client;
        this.type = type;
        this.namespace = namespace;
        this.onListed = onListed;
        this.onChanged = onChanged;
    }

    public boolean covers(String other) {
        return namespace.equals(ALL) || namespace.equals(other);
    }

    /** The objects that are not being deleted. Empty while they are not known, which is not the same as none. */
    public Optional<List<T>> objects() {
        return Optional.ofNullable(byUid)
                .map(all -> all.values().stream()
                        .filter(object -> !object.isMarkedForDeletion())
                        .toList());
    }

    @Override
    public void run() {
        try {
            Duration pause = FIRST_PAUSE;
            while (!Thread.currentThread().isInterrupted()) {
                pause = tryToFollow(pause);
                Thread.sleep(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration tryToFollow(Duration lastPause) throws InterruptedException {
        try {
            follow();
            return FIRST_PAUSE;
        } catch (RuntimeException e) {
            byUid = null;
            // The permission to watch is missed only once that to list is granted. The numbers are resource versions.
            String cause = String.valueOf(e.getMessage()).replaceAll("[0-9]+", "");
            boolean isNews = lastPause.equals(FIRST_PAUSE) || !cause.equals(lastCause);
            lastCause = cause;
            if (isNews && !Thread.currentThread().isInterrupted()) {
                LOG.warnf(
                        "ignoring the kind %s until its CRD is installed and the operator may list and watch it: %s",
                        HasMetadata.getKind(type), e.getMessage());
            }
            return Collections.min(List.of(lastPause.multipliedBy(2), LONGEST_PAUSE));
        }
    }

    private void follow() throws InterruptedException {
        var kind = client.resources(type);
        var scope = namespace.equals(ALL) ? kind.inAnyNamespace() : kind.inNamespace(namespace);
        var listed = scope.list();
        var changes = new Changes();
        listed.getItems()
                .forEach(object -> changes.objects.put(object.getMetadata().getUid(), object));
        var from = new ListOptionsBuilder()
                .withResourceVersion(listed.getMetadata().getResourceVersion())
                .build();
        try (Watch _ = scope.watch(from, changes)) {
            byUid = changes.objects;
            onListed.run();
            if (changes.ended.await(RELIST.toMillis(), TimeUnit.MILLISECONDS)) {
                byUid = null;
            }
        }
    }

    private final class Changes implements Watcher<T> {

        private final Map<String, T> objects = new ConcurrentHashMap<>();
        private final CountDownLatch ended = new CountDownLatch(1);

        @Override
        public void eventReceived(Watcher.Action action, T object) {
            switch (action) {
                case ADDED, MODIFIED -> objects.put(object.getMetadata().getUid(), object);
                case DELETED -> objects.remove(object.getMetadata().getUid());
                case BOOKMARK, ERROR -> {
                    return;
                }
            }
            onChanged.accept(action, object);
        }

        @Override
        public void onClose(WatcherException cause) {
            ended.countDown();
        }
    }
}
