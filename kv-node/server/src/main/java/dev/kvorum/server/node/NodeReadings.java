package dev.kvorum.server.node;

import dev.kvorum.core.eviction.CacheUsage;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.leader.transaction.TransactionCounts;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.removal.Obstacle;
import dev.kvorum.core.repair.RepairProgress;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.server.control.OwnCluster;
import dev.kvorum.server.data.Loop;
import dev.kvorum.server.data.NodeLanes;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.peer.PeerLinks;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.StorageMetrics;
import dev.kvorum.storage.commit.CommitStats;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Collects the current metrics of a node's replication, its links to other nodes and its store. */
final class NodeReadings {

    private static final String QUEUE_HELP = "Bytes that wait in a queue of this process.";

    private final List<Reading> readings = new ArrayList<>();

    private NodeReadings() {}

    static List<Reading> of(
            NodeLanes lanes,
            PeerLinks links,
            @Nullable NodeStorage store,
            @Nullable CurrentRing founded,
            OwnCluster ownCluster) {
        NodeReadings all = new NodeReadings();
        all.add(
                "ring_epoch",
                "The epoch of the current ring; 0 without one.",
                founded == null ? 0 : founded.ring().epoch());
        all.addReplication(lanes);
        all.addLeaders(lanes);
        all.addTransactions(lanes);
        all.addClock(lanes.loops().getFirst().machines());
        all.addRepair(lanes.progress());
        all.addHintsAndRemoval(lanes.machines().toList());
        if (founded != null) {
            all.addEviction(lanes, founded.buckets());
        }
        all.addLinks(links);
        if (store != null) {
            all.addStorage(store.metrics());
            all.addCaches(lanes);
        }
        all.readings.addAll(ownCluster.readings());
        return all.readings;
    }

    static Reading certificateEnd(Instant end) {
        return Reading.of(
                "certificate_end_timestamp_seconds",
                "When the server certificate expires; absent without one.",
                end.getEpochSecond());
    }

    private void addReplication(NodeLanes lanes) {
        for (Event event : Event.values()) {
            readings.add(Reading.of(
                    "replica_events_total",
                    "Replication events, such as forwarded requests, failovers and repairs.",
                    "event",
                    event.name().toLowerCase(Locale.ROOT),
                    lanes.sum(loop -> loop.count(event))));
        }
        add("loops_steady", "Event loops that have warmed up.", lanes.sum(loop -> loop.isSteady() ? 1 : 0));
        add("operations_in_flight", "Client requests in flight on this node.", lanes.sum(Loop::operationsInFlight));
        add(
                "replica_hints",
                "Writes that this node keeps for replicas that missed them.",
                lanes.sum(loop -> loop.sum(machine -> machine.hints().size())));
        add(
                "replica_pending_stores",
                "Objects handed to the store and not durable yet.",
                lanes.sum(loop -> loop.sum(LaneMachine::pendingStores)));
    }

    private void addLeaders(NodeLanes lanes) {
        add(
                "leader_elections_total",
                "Shard leader elections that this node has won.",
                lanes.sum(loop -> loop.count(Event.TERM_STARTED)));
        add(
                "leader_shards",
                "Shards of which this node is the leader or a candidate; 0 without a leader bucket.",
                lanes.sum(loop -> loop.sum(machine -> machine.leaders().shards())));
        add(
                "leader_journal_bytes",
                "Size of the journaled writes that this node's shard leaders have yet to store.",
                lanes.machines()
                        .mapToLong(machine -> machine.leaders().journalBytes())
                        .sum());
    }

    private void addTransactions(NodeLanes lanes) {
        add(
                "cross_slot_requests_total",
                "Requests that this node has led in buckets with crossSlot.",
                counted(lanes, TransactionCounts::requests));
        add(
                "cross_slot_transactions_total",
                "Requests that this node has led and that needed several slots.",
                counted(lanes, TransactionCounts::crossing));
        add(
                "cross_slot_convoys_total",
                "Groups of one or more requests across slots that shared their locks and their commit.",
                counted(lanes, TransactionCounts::convoys));
        add(
                "cross_slot_restarts_total",
                "Convoys that began again, as after a conflict or a failover.",
                counted(lanes, TransactionCounts::restarts));
        add(
                "cross_slot_lock_waits_total",
                "Times that a request found a key locked by a transaction across slots.",
                counted(lanes, TransactionCounts::lockWaits));
        add(
                "cross_slot_lock_wait_ms_total",
                "Time that requests have waited for locked keys.",
                counted(lanes, TransactionCounts::lockWaitMs));
        add(
                "cross_slot_open_intents",
                "Prepared changes, one for each transaction and slot, that wait for their outcome.",
                counted(lanes, TransactionCounts::intents));
    }

    private static long counted(NodeLanes lanes, ToLongFunction<TransactionCounts> figure) {
        return lanes.machines()
                .map(machine -> machine.leaders().transactionCounts())
                .mapToLong(figure)
                .sum();
    }

    private void addClock(List<LaneMachine> machines) {
        long nowMs = Clock.nowMs();
        add(
                "clock_offset_ms",
                "How far this node's wall clock is ahead of the cluster's clock; negative if it is behind.",
                machines.isEmpty()
                        ? 0
                        : Clock.wallMs() - machines.getFirst().clocks().clusterMs(nowMs));
    }

    private void addRepair(RepairProgress progress) {
        RepairProgress.Comparing comparing = progress.comparing();
        add("repair_comparisons_total", "Anti-entropy comparisons with other nodes.", comparing.comparisons());
        add("repair_differing_slots", "Slots that keep differing from another replica.", comparing.differingSlots());
        add(
                "repair_oldest_difference_ms",
                "Age of the oldest lasting difference from another replica.",
                comparing.oldestMs());
        add("repair_unchecked_slots", "Slots that a full repair check has yet to read.", comparing.uncheckedSlots());
        RepairProgress.Copying copying = progress.copying();
        add("copy_shards_left", "Shards that this node has yet to copy from other replicas.", copying.shardsLeft());
        add("copy_keys_total", "Objects received for copies of whole shards.", copying.keys());
        add("copy_bytes_total", "Bytes received for copies of whole shards.", copying.bytes());
    }

    private void addHintsAndRemoval(List<LaneMachine> machines) {
        add(
                "replica_hint_bytes",
                "Size of the hints on the disk.",
                machines.stream().mapToLong(machine -> machine.hints().bytes()).sum());
        List<Obstacle> obstacles = machines.stream()
                .flatMap(machine -> machine.removalObstacles().stream())
                .toList();
        for (Obstacle reason : Obstacle.values()) {
            readings.add(Reading.of(
                    "removal_blocked_shards",
                    "Shards whose deleted and expired keys cannot be removed now.",
                    "reason",
                    reason.name().toLowerCase(Locale.ROOT),
                    Collections.frequency(obstacles, reason)));
        }
        add(
                "removal_oldest_dead_seconds",
                "Age of the oldest deleted or expired key that this node has yet to remove.",
                machines.stream().mapToLong(LaneMachine::oldestDeadMs).max().orElse(0) / 1_000);
    }

    private void addEviction(NodeLanes lanes, List<BucketSettings> buckets) {
        for (int number = 0; number < buckets.size(); number++) {
            if (buckets.get(number).cacheLimit() != null) {
                addCache(buckets.get(number).name(), lanes.cacheUsage(number));
            }
        }
    }

    private void addCache(String bucket, CacheUsage usage) {
        readings.add(Reading.of(
                "cache_bytes",
                "Size of the keys and values of a bucket with maxBytes, in the shards that this node coordinates.",
                "bucket",
                bucket,
                usage.bytes()));
        readings.add(Reading.of(
                "cache_max_bytes",
                "The part of a bucket's maxBytes that belongs to the shards that this node coordinates.",
                "bucket",
                bucket,
                usage.shareBytes()));
        readings.add(Reading.of(
                "cache_evicted_keys_total", "Keys that this node has evicted.", "bucket", bucket, usage.evictedKeys()));
        readings.add(Reading.of(
                "cache_evicted_bytes_total",
                "Size of the keys and values that this node has evicted.",
                "bucket",
                bucket,
                usage.evictedBytes()));
        readings.add(Reading.of(
                "cache_refused_writes_total",
                "Writes refused because nothing could be evicted, or not fast enough.",
                "bucket",
                bucket,
                usage.refusedWrites()));
    }

    private void addLinks(PeerLinks links) {
        add("peer_links_open", "Open replication connections to other nodes.", links.open());
        readings.add(Reading.of("queue_bytes", QUEUE_HELP, "queue", "peers", links.waitingBytes()));
        add("peer_messages_dropped_total", "Messages dropped because a peer did not read.", links.dropped());
    }

    private void addStorage(StorageMetrics metrics) {
        readings.add(Reading.of("queue_bytes", QUEUE_HELP, "queue", "committer", metrics.queuedBytes()));
        add("storage_free_bytes", "Free space of the volume.", metrics.freeBytes());
        add("storage_volume_bytes", "Size of the volume.", metrics.volumeBytes());
        add("storage_reserve_bytes", "Free space below which the node stores no writes.", metrics.reserveBytes());
        add("storage_table_bytes", "Size of the table files.", metrics.tableBytes());
        add("storage_block_cache_bytes", "Bytes in use of the block cache.", metrics.blockCacheBytes());
        add("storage_live_data_bytes", "Estimated size of the live data.", metrics.liveDataBytes());
        CommitStats commits = metrics.commits();
        add("storage_commits_total", "Batches written to the store.", commits.commits());
        add("storage_committed_bytes_total", "Bytes of keys and values written to the store.", commits.bytes());
        add("storage_syncs_total", "Batches that were synced to the disk.", commits.syncs());
        add(
                "storage_sync_us_total",
                "Time that syncs to the disk took, in microseconds.",
                commits.syncNanosSum() / 1_000);
    }

    private void addCaches(NodeLanes lanes) {
        add(
                "reads_shared_total",
                "Reads answered together with a concurrent read of the same key.",
                lanes.sum(Loop::sharedReads));
        add("storage_object_cache_bytes", "Memory taken by the object caches.", lanes.sum(Loop::cacheBytes));
        add("storage_object_cache_hits_total", "Look-ups that an object cache answered.", lanes.sum(Loop::cacheHits));
        add(
                "storage_object_cache_misses_total",
                "Look-ups that missed the object cache.",
                lanes.sum(Loop::cacheMisses));
    }

    private void add(String name, String help, long value) {
        readings.add(Reading.of(name, help, value));
    }
}
