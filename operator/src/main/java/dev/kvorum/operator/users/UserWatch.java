package dev.kvorum.operator.users;

import dev.kvorum.crds.KVUser;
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
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Lists and watches the KVUsers of one namespace, or of all, until its thread is interrupted. Where the kind or a
 * permission is missing it warns once, knows nothing, and keeps trying. An informer would log errors instead, and go on
 * serving what it last saw.
 */
final class UserWatch implements Runnable {

    private static final String ALL = Constants.WATCH_ALL_NAMESPACES;

    private static final Logger LOG = Logger.getLogger(UserWatch.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

    /** A watch that has lost its permission reconnects for ever without a word, so it is begun anew this often. */
    private static final Duration RELIST = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final String namespace;
    private final Runnable onListed;
    private final Consumer<KVUser> onChanged;
    private volatile @Nullable Map<String, KVUser> byUid;

    UserWatch(KubernetesClient client, String namespace, Runnable onListed, Consumer<KVUser> onChanged) {
        this.client = client;
        this.namespace = namespace;
        this.onListed = onListed;
        this.onChanged = onChanged;
    }

    boolean covers(String other) {
        return namespace.equals(ALL) || namespace.equals(other);
    }

    /** The KVUsers that are not being deleted. Empty while they are not known, which is not the same as none. */
    Optional<List<KVUser>> users() {
        return Optional.ofNullable(byUid)
                .map(all -> all.values().stream()
                        .filter(user -> !user.isMarkedForDeletion())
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
            if (lastPause.equals(FIRST_PAUSE) && !Thread.currentThread().isInterrupted()) {
                LOG.warnf(
                        "users stay as they are until the kind KVUser is installed, and the operator may list and watch"
                                + " kvusers: %s",
                        e.getMessage());
            }
            return Collections.min(List.of(lastPause.multipliedBy(2), LONGEST_PAUSE));
        }
    }

    private void follow() throws InterruptedException {
        var kind = client.resources(KVUser.class);
        var scope = namespace.equals(ALL) ? kind.inAnyNamespace() : kind.inNamespace(namespace);
        var listed = scope.list();
        var changes = new Changes();
        listed.getItems().forEach(user -> changes.users.put(user.getMetadata().getUid(), user));
        var from = new ListOptionsBuilder()
                .withResourceVersion(listed.getMetadata().getResourceVersion())
                .build();
        try (Watch _ = scope.watch(from, changes)) {
            byUid = changes.users;
            onListed.run();
            if (changes.ended.await(RELIST.toMillis(), TimeUnit.MILLISECONDS)) {
                byUid = null;
            }
        }
    }

    private final class Changes implements Watcher<KVUser> {

        private final Map<String, KVUser> users = new ConcurrentHashMap<>();
        private final CountDownLatch ended = new CountDownLatch(1);

        @Override
        public void eventReceived(Watcher.Action action, KVUser user) {
            switch (action) {
                case ADDED, MODIFIED -> users.put(user.getMetadata().getUid(), user);
                case DELETED -> users.remove(user.getMetadata().getUid());
                case BOOKMARK, ERROR -> {
                    return;
                }
            }
            onChanged.accept(user);
        }

        @Override
        public void onClose(WatcherException cause) {
            ended.countDown();
        }
    }
}
