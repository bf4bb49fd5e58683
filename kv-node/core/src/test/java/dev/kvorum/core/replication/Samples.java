package dev.kvorum.core.replication;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.Accepted;
import dev.kvorum.core.lane.LeaderMessage.Confirm;
import dev.kvorum.core.lane.LeaderMessage.Confirmed;
import dev.kvorum.core.lane.LeaderMessage.Outbid;
import dev.kvorum.core.lane.LeaderMessage.Prepare;
import dev.kvorum.core.lane.LeaderMessage.Promised;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.LeaderMessage.Started;
import dev.kvorum.core.lane.LeaderMessage.Unconfirmed;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.PartialRound;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashRequest;
import dev.kvorum.core.lane.ReplicationMessage.DeadKey;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.End;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.FetchRequest;
import dev.kvorum.core.lane.ReplicationMessage.HandOver;
import dev.kvorum.core.lane.ReplicationMessage.HashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.HashRequest;
import dev.kvorum.core.lane.ReplicationMessage.HintKept;
import dev.kvorum.core.lane.ReplicationMessage.HintsDropped;
import dev.kvorum.core.lane.ReplicationMessage.KeepHint;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.SweepDone;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates random replication messages of every kind from one seed. */
final class Samples {

    private final SplittableRandom random;

    Samples(long seed) {
        random = new SplittableRandom(seed);
    }

    ReplicationMessage message() {
        long id = random.nextLong(1, Long.MAX_VALUE);
        long epoch = random.nextLong(1, 1_000);
        if (random.nextInt(6) == 0) {
            return id % 2 == 0 ? ofWatch(id) : ofLeader(id, new Term(epoch, random.nextInt(999), random.nextLong()));
        }
        int kind = random.nextInt(19);
        if (kind == 18) {
            return agreeing(id, epoch);
        }
        if (kind >= 14) {
            return comparing(kind, id, epoch);
        }
        return kind < 7 ? aboutAKey(kind, id, epoch) : aboutAShard(kind, id, epoch);
    }

    private ReplicationMessage aboutAKey(int kind, long id, long epoch) {
        return switch (kind) {
            case 0 ->
                new ReplicationMessage.Forward(
                        id,
                        random.nextLong(),
                        random.nextLong(1, 1_000),
                        one(ReplicationMessage.Detour.values()),
                        request());
            case 1 -> new ReplicationMessage.Forwarded(id, reply());
            case 2 ->
                new ReplicationMessage.WriteReplica(
                        id, epoch, key(), object(), one(Durability.values()), random.nextInt(10_000));
            case 3 -> new ReplicationMessage.WriteAck(id, epoch);
            case 4 ->
                new ReplicationMessage.ReadReplica(id, epoch, key(), one(Detail.values()), random.nextInt(10_000));
            case 5 ->
                new ReplicationMessage.ReadAnswer(id, epoch, random.nextLong(), random.nextBoolean() ? object() : null);
            default -> new Refused(id, one(Refused.Reason.values()), random.nextBoolean() ? entry() : null);
        };
    }

    private WatchMessage ofWatch(long id) {
        var scan = new Bookmark.Scanning(random.nextLong(), random.nextLong(), random.nextBoolean() ? key() : null);
        var bookmark = new Bookmark(random.nextLong(), random.nextLong(), id, random.nextBoolean() ? scan : null);
        Selection selection = random.nextBoolean() ? Selection.ofKey(key()) : Selection.ofPrefix(3, new byte[0]);
        var poll = new WatchMessage.Poll(selection, bookmark, random.nextInt(99_999), one(WatchMessage.Lag.values()));
        var state = new WatchMessage.KeyState(key(), random.nextLong(), 5, random.nextBoolean() ? object() : null);
        var count = new WatchMessage.CountReplicas(selection.slots(), 2, one(Durability.values()), random.nextInt(999));
        var countKeys = new WatchMessage.CountKeys(count.slots(), 3, one(WatchMessage.Accuracy.values()), 8);
        var since = new WatchMessage.ClearSince(new Term(1, 2, 3), random.nextLong());
        var keys = new WatchMessage.KeyCount(15, 64, random.nextInt(999), 2, random.nextInt(999));
        return switch (random.nextInt(22)) {
            case 0 -> new WatchMessage.ToLeader(id, new WatchMessage.Flush(selection.slots()));
            case 1 -> new WatchMessage.ToLeader(id, poll);
            case 2 -> new WatchMessage.FromLeader(id, new WatchMessage.Flushed(random.nextLong()));
            case 3 -> new WatchMessage.FromLeader(id, new WatchMessage.Changes(page(), bookmark, poll.lag()));
            case 4 -> new WatchMessage.FromLeader(id, one(WatchMessage.Unanswered.values()));
            case 5 -> new WatchMessage.ReadStates(id, random.nextInt(999), poll);
            case 6 -> new WatchMessage.States(id, List.of(state), scan.reached(), random.nextInt(999));
            case 7 -> new WatchMessage.ToLeader(id, count);
            case 8 -> new WatchMessage.FromLeader(id, new WatchMessage.Counted(random.nextInt(7)));
            case 9 -> new WatchMessage.Compare(id, 7, count.slots(), random.nextLong(), count.durability());
            case 10 -> new WatchMessage.Compared(id, random.nextBoolean());
            case 11 -> new WatchMessage.ToLeader(id, countKeys);
            case 12 -> new WatchMessage.FromLeader(id, new WatchMessage.KeysCounted(List.of(keys, keys)));
            case 13 -> new WatchMessage.FromLeader(id, new WatchMessage.StillCounting(random.nextInt(999)));
            case 14 -> new WatchMessage.ToLeader(id, new WatchMessage.FlushToList(count.slots(), 3));
            case 15 -> new WatchMessage.FromLeader(id, new WatchMessage.Complete(new NodeId(1, 2, 3), 7));
            case 16 -> new WatchMessage.ToLeader(id, new WatchMessage.Clear(count.slots(), 3, since));
            case 17 -> new WatchMessage.FromLeader(id, since);
            case 18 -> new WatchMessage.FromLeader(id, new WatchMessage.Cleared());
            case 19 -> new WatchMessage.FromLeader(id, new WatchMessage.Marked(5, null));
            case 20 ->
                new WatchMessage.FromLeader(
                        id, new WatchMessage.Marked(5, new WatchMessage.Complete(new NodeId(1, 2, 3), 7)));
            default -> new WatchMessage.NoStates(id);
        };
    }

    private ReplicationMessage ofLeader(long id, Term term) {
        int shard = random.nextInt(4_096);
        var completion = new Journal.Completion(id, new byte[random.nextInt(9)]);
        var sender = new Journal.Sender(random.nextLong(), random.nextInt(9_999), id, List.of(completion));
        var journal = new Journal(
                new Term(1, 2, random.nextLong()),
                1 + random.nextInt(999),
                random.nextLong(),
                page(),
                List.of(),
                random.nextBoolean() ? List.of() : List.of(sender),
                random.nextBoolean()
                        ? List.of()
                        : List.of(new Patch(new Key(1, new byte[12]), id, id + 7, new byte[random.nextInt(9)])),
                random.nextBoolean() ? 0 : random.nextInt(99_999));
        var release = new LeaderMessage.Release(id - random.nextInt(2), random.nextLong(), SlotRange.ofSlot(shard));
        var asker = new NodeId(random.nextLong(), id, shard);
        var ticket = new LeaderMessage.Ticket(id, term, random.nextInt(9_999), release);
        return switch (random.nextInt(16)) {
            case 13 ->
                new LeaderMessage.ProposePart(
                        id, shard, PartialRound.of(journal, random.nextLong(journal.round())), synced());
            case 14 ->
                switch (random.nextInt(3)) {
                    case 0 -> new LeaderMessage.Lagging(id, shard, term);
                    case 1 -> new LeaderMessage.SyncDeferred(id);
                    default ->
                        new LeaderMessage.ProposeByReference(
                                new LeaderMessage.ProposePart(id, shard, PartialRound.of(journal, 0), synced()),
                                List.of(new LeaderMessage.Committed(key(), random.nextLong(), random.nextLong())));
                };
            case 15 -> new LeaderMessage.Prolonged(id, random.nextInt(99_999));
            case 8 -> new LeaderMessage.Inquiry(id, asker, random.nextLong(), shard, term);
            case 9 -> new LeaderMessage.Verdict(id, asker, term, random.nextBoolean() ? null : reply());
            case 10 -> release;
            case 11 ->
                new ReplicationMessage.Forward(
                        id, release.session(), 1, ReplicationMessage.Detour.NONE, request(), ticket);
            case 0 -> new Prepare(id, shard, term);
            case 1 -> new Promised(id, shard, term, journal, random.nextLong());
            case 2 -> new Propose(id, shard, journal, synced());
            case 3 -> new Accepted(id, shard, term, journal.round());
            case 4 -> new Outbid(id, shard, term);
            case 5 -> new Confirm(id, List.of(new ShardTerm(shard, term), new ShardTerm(0, journal.term())));
            case 6 -> new Confirmed(id, List.of(new ShardTerm(shard, term)));
            case 7 -> new Unconfirmed(id, shard, term, reply());
            default -> new Started(id, SlotRange.ofSlot(shard), term, journal.term(), journal.round(), 3, 2);
        };
    }

    private Durability synced() {
        return random.nextBoolean() ? Durability.FSYNC : Durability.DEFERRED;
    }

    private ReplicationMessage agreeing(long id, long epoch) {
        var write = new WriteReplica(id, epoch, key(), object(), one(Durability.values()), random.nextInt(10_000));
        var read = new ReplicationMessage.ReadReplica(id, epoch, key(), one(Detail.values()), random.nextInt(10_000));
        var shard = new ReplicationMessage.RangeHash(new SlotRange(random.nextInt(64), 64), random.nextLong());
        var hashed =
                new ReplicationMessage.HashedWrite(write, random.nextLong(), random.nextLong(), random.nextInt(999));
        return switch (random.nextInt(5)) {
            case 0 -> hashed;
            case 3 ->
                new ReplicationMessage.PatchedWrite(
                        id, epoch, new Patch(key(), epoch, epoch + 7, new byte[9]), synced(), random.nextInt(10_000));
            case 2 -> ReplicationMessage.WriteByReference.of(hashed);
            case 1 -> new ReplicationMessage.HashedRead(read, random.nextLong(), random.nextBoolean() ? shard : null);
            default -> new ReplicationMessage.Same(id, epoch, one(ReplicationMessage.Scope.values()));
        };
    }

    private ReplicationMessage aboutAShard(int kind, long id, long epoch) {
        return switch (kind) {
            case 7 -> new ReplicationMessage.Probe(id, one(Standing.values()), one(Pace.values()), random.nextLong());
            case 8 ->
                new ReplicationMessage.ProbeAnswer(id, one(Standing.values()), one(Pace.values()), random.nextLong());
            case 9 ->
                new ReplicationMessage.PageRequest(id, epoch, random.nextInt(64), random.nextBoolean() ? key() : null);
            case 10 -> new ReplicationMessage.NotHome(id, node());
            case 11 -> new ReplicationMessage.Yield(id, epoch, random.nextInt(64));
            case 12 -> new ReplicationMessage.Yielded(id, random.nextInt(64));
            default -> new ReplicationMessage.PageAnswer(id, random.nextInt(64), page(), one(End.values()));
        };
    }

    private ReplicationMessage comparing(int kind, long id, long epoch) {
        SlotRange slots = new SlotRange(random.nextInt(100), random.nextInt(100, Slots.COUNT + 1));
        List<Long> hashes = random.longs(random.nextInt(5)).boxed().toList();
        Key through = random.nextBoolean() ? key() : null;
        return switch (kind) {
            case 14 ->
                random.nextBoolean()
                        ? new HashRequest(id, slots.split(random.nextInt(1, 5)))
                        : new CopyHashRequest(id, epoch, slots);
            case 15 -> random.nextBoolean() ? new HashAnswer(id, hashes) : new CopyHashAnswer(id, hashes, epoch);
            case 16 -> new FetchRequest(id, epoch, slots, random.nextBoolean() ? key() : null, through, hashes);
            default ->
                random.nextBoolean() ? new FetchAnswer(id, page(), through, random.nextInt(3)) : upkeep(id, epoch);
        };
    }

    private ReplicationMessage upkeep(long id, long epoch) {
        List<DeadKey> dead = page().stream()
                .map(stored -> new DeadKey(stored.key(), stored.hash()))
                .toList();
        return switch (random.nextInt(8)) {
            case 6 -> new ReplicationMessage.LaneStalled(id, epoch);
            case 7 -> new ReplicationMessage.TreeDigest(id, random.nextLong(), random.nextBoolean());
            case 0 -> new KeepHint(id, node(), key(), object());
            case 1 -> new HintKept(id, node());
            case 2 -> new HandOver(new WriteReplica(id, epoch, key(), object(), Durability.FSYNC, 100));
            case 3 ->
                id % 2 == 0
                        ? new HintsDropped(id, random.nextInt(64))
                        : new ReplicationMessage.ForBroker(key().bytes());
            case 4 ->
                new SweepStep(
                        id, epoch, random.nextInt(64), one(SweepStep.Stage.values()), random.nextLong(1L << 45), dead);
            default ->
                id % 2 == 0
                        ? new SweepDone(id, dead)
                        : new ReplicationMessage.CacheNews(
                                id,
                                3,
                                epoch,
                                7,
                                dead.stream().map(one -> (int) one.digest()).toList());
        };
    }

    Key key() {
        byte[] bytes = new byte[random.nextInt(1, 20)];
        random.nextBytes(bytes);
        return new Key(random.nextInt(3), bytes);
    }

    KvObject object() {
        KvObject object = KvObject.ABSENT;
        for (int writes = random.nextInt(4); writes > 0; writes--) {
            Dot dot = new Dot(random.nextLong(), random.nextLong(1, 50));
            byte[] value = new byte[random.nextInt(30)];
            random.nextBytes(value);
            Sibling fresh = new Sibling(dot, Kind.BYTES, "text/plain", random.nextInt(9), 5, new byte[0], value);
            object = object.write(random.nextBoolean() ? object.version() : Version.EMPTY, fresh);
        }
        return object;
    }

    private ClientRequest request() {
        Version context = random.nextBoolean() ? object().version() : null;
        var levels = new Levels(random.nextInt(1, 6), random.nextInt(1, 6), one(Durability.values()), 1);
        return new ClientRequest(key(), operation(), levels, context, random.nextLong(), random.nextInt(5_000));
    }

    private Operation operation() {
        return switch (random.nextInt(6)) {
            case 0 -> new Operation.Read();
            case 1 -> new Operation.Put(Kind.JSON, "application/json", new byte[] {1, 2, 3}, expiry(), condition());
            case 2 -> new Operation.Delete(condition());
            case 3 -> new Operation.Add(random.nextLong());
            case 4 -> new Operation.Append(new byte[] {4, 5});
            default -> new Operation.Expire(expiry(), condition(), rule());
        };
    }

    private ExpiryRule rule() {
        return new ExpiryRule(one(ExpiryRule.Present.values()), one(ExpiryRule.Order.values()));
    }

    private Expiry expiry() {
        return switch (random.nextInt(4)) {
            case 0 -> Expiry.NEVER;
            case 1 -> new Expiry.After(random.nextLong());
            case 2 -> new Expiry.At(random.nextLong());
            default -> new Expiry.Keep();
        };
    }

    private Condition condition() {
        return switch (random.nextInt(4)) {
            case 0 -> Condition.NONE;
            case 1 -> new Condition.Absent();
            case 2 -> new Condition.Present();
            default -> new Condition.Matches(random.nextLong());
        };
    }

    private ClientReply reply() {
        var achieved = new Achieved(
                random.nextInt(6), random.nextInt(4), one(Durability.values()), 7, one(Achieved.Repair.values()));
        return switch (random.nextInt(4)) {
            case 0 -> new ClientReply.Value(object(), random.nextLong(), achieved);
            case 1 ->
                new ClientReply.Written(
                        object().version(),
                        random.nextLong(),
                        random.nextLong(),
                        object(),
                        random.nextLong(),
                        achieved);
            case 2 -> new ClientReply.ConditionFailed(object(), random.nextLong(), achieved);
            default ->
                new ClientReply.Failed(one(ErrorCode.values()), one(Outcome.values()), "why", random.nextInt(2_000));
        };
    }

    private NodeId node() {
        return new NodeId(random.nextLong(), random.nextInt(), random.nextInt());
    }

    private ShardEntry entry() {
        List<NodeId> replicas = new ArrayList<>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            replicas.add(new NodeId(random.nextLong(), i, i));
        }
        return new ShardEntry(random.nextInt(64), random.nextLong(1, 50), replicas);
    }

    private List<StoredObject> page() {
        List<StoredObject> objects = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            objects.add(new StoredObject(key(), object()));
        }
        return objects;
    }

    private <T> T one(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }
}
