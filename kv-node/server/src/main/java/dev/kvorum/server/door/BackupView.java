package dev.kvorum.server.door;

import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Survey;
import dev.kvorum.core.ring.Bootstrap;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/** What the admin API reads of the backup store. For the control loop. */
public interface BackupView {
    /** Lists the store. Fails with a {@code BackupFailure}. */
    Future<Catalogue> list();

    /** The backup from which the cluster was bootstrapped; null if it began empty. */
    default Bootstrap.@Nullable Origin origin() {
        return null;
    }

    /** Answers at once, and looks at the store in the background if the answer is old. */
    default Survey survey() {
        return Survey.NONE;
    }
}
