package dev.kvorum.server.backup;

import dev.kvorum.backup.Archive;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.log.Events;
import dev.kvorum.core.backup.log.Overview;
import dev.kvorum.core.backup.log.Past;
import dev.kvorum.core.node.backup.Shelf;
import dev.kvorum.core.ring.BucketSettings;
import java.util.ArrayList;
import java.util.List;

/** Reads what {@code GET points} shows from the store. */
final class Overviews {

    private Overviews() {}

    /** Blocks, and throws {@link BackupFailure}. The state must be from before the call. */
    static Overview read(Archive archive, AuthorityState state, Lineage lineage, long keptSinceMs) {
        Catalogue usable = new Shelf(state, archive.catalogue()).usable();
        Past past = Past.of(lineage, usable, archive.logs(lineage.clusters()), state.changeLog(), keptSinceMs);
        List<Events.Event> events = new ArrayList<>();
        past.timelines().forEach((cluster, timeline) -> {
            if (!timeline.ranges().isEmpty()) {
                List<BucketSettings> buckets = cluster.equals(lineage.clusterId())
                        ? state.buckets()
                        : archive.manifest(
                                        usable.of(cluster).backups().getLast().ref())
                                .buckets();
                events.addAll(archive.log(cluster).events(timeline, buckets));
            }
        });
        return new Overview(past.spans(), past.gaps(), events);
    }
}
