package dev.kvorum.server.door;

import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.Survey;
import dev.kvorum.core.backup.log.Overview;
import io.vertx.core.Future;
import java.util.List;

/** What the admin API reads of the backup store. For the control loop. */
public interface BackupView {
    /** Lists the store. Fails with a {@code BackupFailure}. */
    Future<Catalogue> list();

    /** Lists the change logs of the cluster and its ancestors. Fails with a {@code BackupFailure}. */
    default Future<Overview> points() {
        return Future.succeededFuture(new Overview(List.of(), List.of(), List.of()));
    }

    /** How the cluster with this id chooses among the backups. */
    default Lineage lineage(String clusterId) {
        return new Lineage(clusterId, null);
    }

    /** Answers at once, and looks at the store in the background if the answer is old. */
    default Survey survey() {
        return Survey.NONE;
    }
}
