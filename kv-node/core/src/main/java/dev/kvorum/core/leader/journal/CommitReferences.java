package dev.kvorum.core.leader.journal;

import dev.kvorum.core.command.Restamp;
import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage.Committed;
import dev.kvorum.core.lane.LeaderMessage.ProposeByReference;
import dev.kvorum.core.lane.LeaderMessage.ProposePart;
import dev.kvorum.core.lane.PartialRound;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.Changes;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The objects of a round that the replicas have got before, in the intents that it commits. The leader only names them,
 * and each replica restores the round before it accepts it (rule 32).
 *
 * @param rest the round without these objects
 */
public record CommitReferences(PartialRound rest, List<Committed> objects) {

    static CommitReferences of(Journal changes, long published, Predicate<Key> isInIntent) {
        List<StoredObject> rest = new ArrayList<>();
        List<Committed> named = new ArrayList<>();
        for (StoredObject stored : changes.objects()) {
            if (isInIntent.test(stored.key())) {
                named.add(new Committed(stored.key(), stored.object().highestHlc(), stored.object().digest()));
            } else {
                rest.add(stored);
            }
        }
        return new CommitReferences(PartialRound.of(changes.with(rest), published), named);
    }

    /**
     * Returns null if the intents lack one of the objects.
     *
     * @param records finds a record in the rounds before this one
     */
    public static @Nullable ProposePart restore(ProposeByReference propose, Function<Key, @Nullable KvObject> records) {
        ProposePart rest = propose.rest();
        Journal changes = rest.part().decode();
        Map<Key, KvObject> intended = changesOfEndedIntents(changes, records);
        List<StoredObject> objects = new ArrayList<>(changes.objects());
        for (Committed named : propose.objects()) {
            KvObject object = Restamp.at(named.revision(), intended.getOrDefault(named.key(), KvObject.ABSENT));
            if (object.digest() != named.digest()) {
                return null;
            }
            objects.add(new StoredObject(named.key(), object));
        }
        PartialRound part = PartialRound.of(changes.with(objects), rest.part().published());
        return new ProposePart(rest.id(), rest.shard(), part, rest.durability());
    }

    private static Map<Key, KvObject> changesOfEndedIntents(Journal round, Function<Key, @Nullable KvObject> records) {
        Map<Key, KvObject> changes = new HashMap<>();
        for (StoredObject stored : round.objects()) {
            boolean isEnded = JournalRecords.isRecord(stored.key())
                    && stored.key().bytes()[0] == JournalRecords.INTENT
                    && stored.object().newest(0) == null;
            KvObject record = isEnded ? records.apply(stored.key()) : null;
            Sibling intent = record == null ? null : record.newest(0);
            if (intent != null) {
                var in = new WireReader(intent.value());
                AttemptId.read(in);
                changes.putAll(Changes.read(in));
            }
        }
        return changes;
    }
}
