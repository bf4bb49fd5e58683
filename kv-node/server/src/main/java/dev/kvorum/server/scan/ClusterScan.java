package dev.kvorum.server.scan;

import dev.kvorum.core.authority.command.Command.Found;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanMessage.Ask;
import dev.kvorum.core.node.link.ScanMessage.Listed;
import dev.kvorum.core.node.link.ScanMessage.Wanted;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.server.door.ClusterKeys;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Refusals;
import dev.kvorum.server.peer.ControlLinks;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists the keys of the whole cluster, shard by shard in the order of the hash slots. It asks a read quorum of each
 * shard's replicas, because any single one may have missed a write. No node keeps state between pages. Runs on the
 * control event loop.
 */
public final class ClusterScan implements ClusterKeys {
    private static final int PAGES_MOST = 32;
    private static final int ANSWER_MS = 2_000;
    private static final int AGAIN_MS = 25;
    private static final int PATIENCE_MS = 4_000;

    /**
     * The time limit for collecting one page of a key scan. After it, the page is returned with the keys found so far,
     * even none, provided that the scan has advanced.
     */
    private static final int PAGE_MS = 250;

    private final Context context;
    private final NodeView node;
    private final ControlLinks links;
    private final ReplicaKeys own;
    private final Map<Long, Round> rounds = new HashMap<>();
    private long lastId = new SecureRandom().nextLong();
    private int pages;

    /** A request for keys that was sent to the replicas of one shard, with the answers received so far. */
    private record Round(Set<NodeId> awaited, int needed, List<Listed> answers, Promise<List<Listed>> enough) {}

    public ClusterScan(Context context, NodeView node, ControlLinks links, ReplicaKeys own) {
        this.context = context;
        this.node = node;
        this.links = links;
        this.own = own;
    }

    @Override
    public Future<Listing> page(Wanted wanted) {
        Page page = new Page(wanted);
        context.runOnContext(here -> {
            page.done.future().onComplete(ended -> pages--);
            if (++pages > PAGES_MOST) {
                page.end(Failed.notApplied(
                        ErrorCode.OVERLOADED, PAGES_MOST + " scans run on this node: ask again later"));
            } else {
                page.goOn();
            }
        });
        return page.done.future();
    }

    public void onMessage(NodeId from, ScanMessage message) {
        switch (message) {
            case Ask ask -> own.answer(ask).onSuccess(answer -> send(from, answer));
            case Listed listed -> onAnswer(from, listed.id(), List.of(listed));
            case ScanMessage.Declined(long id) -> onAnswer(from, id, List.of());
        }
    }

    private void onAnswer(NodeId from, long id, List<Listed> answer) {
        Round round = rounds.get(id);
        if (round == null || !round.awaited.remove(from)) {
            return;
        }
        round.answers.addAll(answer);
        if (round.answers.size() >= round.needed) {
            round.enough.tryComplete(round.answers);
        } else if (round.answers.size() + round.awaited.size() < round.needed) {
            round.enough.tryFail("declined");
        }
    }

    private void send(NodeId to, ScanMessage message) {
        if (to.equals(own.self())) {
            onMessage(to, message);
        } else {
            links.send(to, new ControlMessage.Scan(message));
        }
    }

    private Future<List<Listed>> ask(CurrentRing founded, Row row, Wanted wanted) {
        int level =
                founded.buckets().get(wanted.bucket()).read().of(founded.ring().factor());
        int needed = row.loss() == Loss.ACCEPTED ? Math.min(level, row.voters().size()) : level;
        List<NodeId> asked = row.voters().stream()
                .filter(replica -> knowsScans(founded, replica))
                .toList();
        if (asked.size() < needed) {
            return Future.failedFuture("not registered");
        }
        Round round = new Round(new HashSet<>(asked), needed, new ArrayList<>(), Promise.promise());
        long id = ++lastId;
        long timer = context.owner().setTimer(ANSWER_MS, late -> round.enough.tryFail("silent"));
        rounds.put(id, round);
        asked.forEach(replica -> send(replica, new Ask(id, row.epoch(), wanted)));
        return round.enough.future().andThen(ended -> {
            rounds.remove(id);
            context.owner().cancelTimer(timer);
        });
    }

    private @Nullable Failed refusal(Row row) {
        if (row.loss() == Loss.POSSIBLE) {
            return Failed.notApplied(ErrorCode.POSSIBLE_LOSS, "shard " + row.shard() + " may have lost writes");
        }
        if (node.standing().state() == NodeStanding.State.RETIRED) {
            return Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "this node has left the cluster; ask another");
        }
        return Refusals.of(node.standing());
    }

    /** An older release cannot parse scan messages and would close the connection, which Raft uses too. */
    private static boolean knowsScans(CurrentRing founded, NodeId replica) {
        var registered = founded.state().nodes().get(replica);
        return registered != null && registered.featureLevel() >= Feature.RING_CHANGES.level();
    }

    /** Collects the keys for one reply to a client that lists the cluster's keys. It may read several shards. */
    private final class Page {
        final Promise<Listing> done = Promise.promise();
        private final Wanted wanted;
        private final long begunMs = Clock.nowMs();
        private final List<Key> keys = new ArrayList<>();
        private final List<Key> disputed = new ArrayList<>();
        private ScanPosition reached;

        Page(Wanted wanted) {
            this.wanted = wanted;
            this.reached = wanted.after();
        }

        void goOn() {
            boolean isLate = reached.compareTo(wanted.after()) > 0 && Clock.nowMs() - begunMs > PAGE_MS;
            if (reached.isEnd() || keys.size() == wanted.limit() || isLate) {
                done.complete(new Found(keys, disputed, reached));
                return;
            }
            CurrentRing founded = Objects.requireNonNull(node.founded());
            Row row = founded.rowOf(reached.slot());
            Failed refusal = refusal(row);
            if (refusal != null) {
                end(refusal);
            } else if (Clock.nowMs() - begunMs > PATIENCE_MS) {
                end(Failed.notApplied(
                        ErrorCode.QUORUM_UNAVAILABLE, "too few replicas of shard " + row.shard() + " answer"));
            } else {
                ask(founded, row, wanted.rest(reached, keys.size()))
                        .onSuccess(this::merge)
                        .onFailure(tooFew -> context.owner().setTimer(AGAIN_MS, later -> goOn()));
            }
        }

        void end(Failed failed) {
            done.complete(new Unavailable(failed));
        }

        /**
         * Adds the keys that a shard's replicas have listed to the page, but only up to the position that all of them
         * have reached. A key that only some of them listed is marked as disputed, so that the caller checks it with a
         * read.
         */
        private void merge(List<Listed> answers) {
            reached = Collections.min(answers.stream().map(Listed::reached).toList());
            TreeMap<Key, Integer> votes = new TreeMap<>(Key.STORE_ORDER);
            answers.forEach(answer -> answer.keys().forEach(key -> votes.merge(key, 1, Integer::sum)));
            votes.forEach((key, count) -> {
                if (ScanPosition.behind(key).compareTo(reached) <= 0) {
                    keys.add(key);
                    if (count < answers.size()) {
                        disputed.add(key);
                    }
                    reached = keys.size() == wanted.limit() ? ScanPosition.behind(key) : reached;
                }
            });
            goOn();
        }
    }
}
