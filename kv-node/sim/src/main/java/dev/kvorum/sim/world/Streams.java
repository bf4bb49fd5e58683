package dev.kvorum.sim.world;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.ReplicationInput.Room;
import dev.kvorum.core.lane.StreamEffect;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The streams of one simulated process, as their source and as their target. A stream is a snapshot of the source's
 * disk that takes time to arrive and may break. Like the server, a target gives up a stream that has been silent.
 */
final class Streams {

    private static final long SILENT_US = 3_000_000;

    /** One stream, as both of its nodes know it. */
    private static final class Stream {
        final StreamEffect.Pull pull;
        final Node target;
        final int targetLife;
        SortedMap<Key, byte[]> objects = new TreeMap<>(Key.STORE_ORDER);
        boolean isPulled;

        Stream(StreamEffect.Pull pull, Node target) {
            this.pull = pull;
            this.target = target;
            this.targetLife = target.life();
        }
    }

    private final Node node;
    private final World world;
    private final Dice dice;

    /** By their ids on this node, which are negative for those that it sends. */
    private final TreeMap<Long, Stream> streams = new TreeMap<>();

    private final TreeMap<Long, SlotRange> ingestions = new TreeMap<>();
    private final int brokenPerMille;
    private long asked;

    Streams(Node node, Dice dice) {
        this.node = node;
        this.world = node.world();
        this.dice = dice;
        // A thousand stands for a firewall.
        this.brokenPerMille = dice.of(0, 0, 0, 0, 0, 30, 30, 30, 200, 1_000);
    }

    void perform(StreamEffect effect) {
        world.tell(node, () -> "-> " + effect);
        switch (effect) {
            case StreamEffect.Pull pull -> pull(new Stream(pull, node));
            case StreamEffect.Export(long id) -> node.later(anyTimeUs(), () -> export(id));
            case StreamEffect.Confirm(long id, long horizonMs) -> confirm(id, horizonMs);
            case StreamEffect.Ingest(long id) -> ingest(id);
            case StreamEffect.Abandon(long id) -> end(id, StreamInput.Cause.REFUSED);
        }
    }

    /** Fails the run if a lane changes a slot into which files are being ingested. */
    void requireNoIngestion(SlotRange slots) {
        for (SlotRange ingested : ingestions.values()) {
            if (ingested.first() < slots.end() && slots.first() < ingested.end()) {
                throw new Violation("copy: " + node + " changes " + slots + " during an ingestion");
            }
        }
    }

    // ---- the target

    private void pull(Stream stream) {
        long id = stream.pull.id();
        streams.put(id, stream);
        node.later(anyTimeUs(), () -> connect(stream));
        node.later(SILENT_US, () -> {
            if (!stream.isPulled) {
                fail(id, StreamInput.Cause.BROKEN);
            }
        });
    }

    private void connect(Stream stream) {
        Node source = world.nodes().get(world.indexOf(stream.pull.source()));
        if (!node.disk().visible().of(stream.pull.slots()).isEmpty()) {
            fail(stream.pull.id(), StreamInput.Cause.NOT_EMPTY);
        } else if (!source.isServing()
                || !source.links().reaches(node.index(), node.id())
                || dice.chance(brokenPerMille)) {
            fail(stream.pull.id(), StreamInput.Cause.BROKEN);
        } else if (streams.containsKey(stream.pull.id())) {
            send(source, source.life(), () -> source.streams().onAsked(stream));
        }
    }

    private void onConfirmed(Stream stream, long horizonMs) {
        long id = stream.pull.id();
        if (node.disk().ailments.room != Room.AMPLE) {
            fail(id, StreamInput.Cause.DISK_FULL);
        } else if (streams.containsKey(id)) {
            stream.isPulled = true;
            long bytes = stream.objects.values().stream()
                    .mapToLong(object -> object.length)
                    .sum();
            tell(new StreamInput.Pulled(id, horizonMs, stream.objects.size(), bytes));
        }
    }

    private void ingest(long id) {
        Stream stream = Objects.requireNonNull(streams.remove(id));
        requireNoIngestion(stream.pull.slots());
        ingestions.put(id, stream.pull.slots());
        node.later(anyTimeUs(), () -> {
            StreamInput answer = addFiles(id, stream);
            node.later(node.disk().syncUs(), () -> {
                ingestions.remove(id);
                tell(answer);
            });
        });
    }

    private StreamInput addFiles(long id, Stream stream) {
        Disk disk = node.disk();
        if (!disk.isEmpty(stream.pull.slots())) {
            throw new Violation("copy: " + node + " ingests into a range that holds objects");
        }
        if (disk.ailments.room != Room.AMPLE || disk.ailments.broken) {
            return new StreamInput.Failed(
                    id, disk.ailments.room != Room.AMPLE ? StreamInput.Cause.DISK_FULL : StreamInput.Cause.BROKEN);
        }
        stream.objects.forEach((key, object) -> {
            world.witness().onStore(node, key, KvObject.decode(object), 0);
            disk.ingest(key, object);
        });
        return dice.chance(brokenPerMille)
                ? new StreamInput.Failed(id, StreamInput.Cause.BROKEN)
                : new StreamInput.Ingested(id);
    }

    private void fail(long id, StreamInput.Cause cause) {
        if (streams.remove(id) != null) {
            tell(new StreamInput.Failed(id, cause));
        }
    }

    // ---- the source

    private void onAsked(Stream stream) {
        int lanes = world.settings().lanes();
        long id = Lane.of(stream.pull.id(), lanes) - ++asked * lanes;
        streams.put(id, stream);
        tell(new StreamInput.Asked(id, stream.target.id(), stream.pull.slots(), stream.pull.epoch()));
    }

    private void export(long id) {
        Stream stream = Objects.requireNonNull(streams.get(id));
        if (node.disk().failsRead()) {
            end(id, StreamInput.Cause.BROKEN);
            tell(new StreamInput.Failed(id, StreamInput.Cause.BROKEN));
        } else {
            stream.objects = node.disk().visible().of(stream.pull.slots());
            node.later(anyTimeUs(), () -> tell(new StreamInput.Exported(id)));
        }
    }

    private void confirm(long id, long horizonMs) {
        Stream stream = Objects.requireNonNull(streams.remove(id));
        int shard = node.ring().shardOf(stream.pull.slots().first());
        if (node.ring().entry(shard).epoch() != stream.pull.epoch()
                || !node.decided().isComplete(shard, node.id())) {
            throw new Violation("copy: " + node + " confirms " + stream.pull + " without that epoch, or incomplete");
        }
        send(stream.target, stream.targetLife, () -> stream.target.streams().onConfirmed(stream, horizonMs));
    }

    // ---- both

    private void end(long id, StreamInput.Cause cause) {
        Stream stream = streams.remove(id);
        if (stream != null && stream.target != node) {
            send(stream.target, stream.targetLife, () -> stream.target.streams().fail(stream.pull.id(), cause));
        }
    }

    private void send(Node peer, int life, Action arrival) {
        world.schedule().after(world.network().streamDelayUs(), () -> {
            if (world.network().isOpenBothWays(node.index(), peer.index())) {
                peer.run(life, arrival);
            }
        });
    }

    private void tell(StreamInput input) {
        node.anyLoop().step(input);
    }

    /** Mostly short, but at times long enough for a ring change or a crash to come in between. */
    private long anyTimeUs() {
        return dice.between(20L, dice.of(500, 5_000, 5_000, 50_000, 300_000));
    }
}
