package dev.kvorum.operator.reconcile;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.operator.backups.BackupWatches;
import dev.kvorum.operator.users.UserReconciler;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.function.Consumer;

/** Connects the kinds that name a KVCluster, and need not be installed, to the passes of their clusters. */
@Singleton
public class OtherKinds {

    private final UserReconciler users;
    private final BackupWatches backups;

    @Inject
    public OtherKinds(UserReconciler users, BackupWatches backups) {
        this.users = users;
        this.backups = backups;
    }

    void attachTo(ClusterLoop loop) {
        loop.onObserved(users::onObserved);
        loop.learnUsersFrom(users::known);
        loop.learnRestoreTargetsFrom(backups::restoreTargets);
        loop.tendBackupsBy(backups::tend);
    }

    void start(EventSourceContext<KVCluster> context, Consumer<ResourceID> wake) {
        Set<String> namespaces = context.getControllerConfiguration().getEffectiveNamespaces();
        users.start(namespaces, context.getPrimaryCache()::get, wake);
        backups.start(namespaces, context.getPrimaryCache()::contains, wake);
    }
}
