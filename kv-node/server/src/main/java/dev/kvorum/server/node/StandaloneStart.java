package dev.kvorum.server.node;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.config.SetUpException;
import dev.kvorum.server.control.StandaloneMark;
import dev.kvorum.server.data.Loop;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.door.ClusterControl.Founding;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.recovery.Arrival;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;

/** Opens the store of a standalone node, and then does an administrator's part: founds the cluster, adds buckets. */
record StandaloneStart(Vertx vertx, ServerConfig config, NodeProcess process) {

    private static final int LOOK_MS = 20;
    private static final int READ_MS = 1_000;
    private static final String OTHER_KIND = "; start without the setting. To change the kind, run kvorum export, and"
            + " import the keys into a node with the setting and an empty volume";

    /** Completes when all buckets exist and a read has succeeded. */
    Future<Void> open() {
        return Workers.call(vertx, this::claimVolume)
                .compose(claimed -> process.openStore())
                .compose(opened -> process.standing().state() == State.EMPTY ? found() : Future.<Void>succeededFuture())
                .compose(founded -> Future.future(this::prepare));
    }

    private boolean claimVolume() {
        new StandaloneMark(config.node().dataDir()).claim();
        return true;
    }

    private Future<Void> found() {
        if (process.store().arrival() instanceof Arrival.Anew) {
            throw new SetUpException("the store in " + config.node().dataDir()
                    + " was damaged, and a standalone node has no other copy; start with an empty volume");
        }
        return process.found(document())
                .compose(answer -> answer instanceof Founding.Accepted
                        ? Future.succeededFuture()
                        : Future.failedFuture("its cluster could not be bootstrapped: " + answer));
    }

    /** There is one shard, so that one read shows that all keys have their leader. */
    private Bootstrap document() {
        NodeId id = process.store().identity().nodeId();
        return new Bootstrap(
                "standalone-" + id.shortName(),
                1,
                1,
                1,
                Level.QUORUM,
                Level.QUORUM,
                Durability.FSYNC,
                List.of(config.place(id)),
                List.of(id),
                config.alone().allBuckets());
    }

    private void prepare(Promise<Void> prepared) {
        step().onFailure(prepared::fail).onSuccess(isDone -> {
            if (isDone) {
                prepared.complete();
            } else {
                vertx.setTimer(LOOK_MS, later -> prepare(prepared));
            }
        });
    }

    /** Completes with whether nothing is left to do. */
    private Future<Boolean> step() {
        // Only a registered node has an invitation. Before that, the authority would refuse buckets and users.
        if (process.standing().state() != State.READY || process.ownCluster().invitation() == null) {
            return Future.succeededFuture(false);
        }
        CurrentRing ring = Objects.requireNonNull(process.founded());
        if (config.alone().singleServer() && !ring.defaultBucket().isRedis()) {
            return Future.failedFuture(
                    new SetUpException("singleServer (KVORUM_SINGLE_SERVER) needs a Redis bucket, which the volume in "
                            + config.node().dataDir()
                            + " is too old to have" + OTHER_KIND));
        }
        if (config.alone().shardedRedis() && !ring.defaultBucket().settings().isShardedRedis()) {
            return Future.failedFuture(
                    new SetUpException("the volume in " + config.node().dataDir() + " was created without shardedRedis"
                            + " (KVORUM_SHARDED_REDIS), and a bucket cannot change its kind" + OTHER_KIND));
        }
        return config.alone().allBuckets().stream()
                .filter(bucket -> ring.bucket(bucket.name()) == null)
                .findFirst()
                .map(this::declare)
                .orElseGet(() -> read(ring.defaultBucket()));
    }

    private Future<Boolean> declare(BucketSettings bucket) {
        return process.ownCluster().decide(0, new Command.DeclareBucket(bucket)).map(decision -> {
            if (decision instanceof Decision.Answered(var _, CommandResult.Refused(var _, String detail))) {
                throw new SetUpException("bucket " + bucket.name() + " cannot be added: " + detail);
            }
            return false;
        });
    }

    private Future<Boolean> read(CurrentRing.Bucket bucket) {
        var request =
                new ClientRequest(bucket.key(new byte[1]), new Operation.Read(), bucket.levels(), null, 0, READ_MS);
        Promise<ClientReply> replied = Promise.promise();
        Loop loop = process.loops().getFirst();
        loop.context().runOnContext(here -> loop.submit(request, replied::complete));
        // On a full disk the doors open anyway, so that clients are told the cause.
        return replied.future().map(reply -> reply instanceof ClientReply.Value || process.isFull());
    }
}
