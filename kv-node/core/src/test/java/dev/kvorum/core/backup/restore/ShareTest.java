package dev.kvorum.core.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.lane.state.Horizons;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.wire.Encoded;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareTest {

    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long YEAR_MS = 365L * 86_400_000;
    private static final NodeId SELF = NodeId.parse("ab".repeat(20));
    private static final BucketSettings DEFAULT = BucketSettings.named("default");
    private static final BucketSettings CARTS = BucketSettings.led("carts");
    private static final byte[] NAME = {'k'};
    private static final Manifest MANIFEST = manifest(Feature.KNOWN_LEVEL);

    @Test
    void theDocumentKeepsTheBackupsBucketNumbersAndAncestors() {
        Bootstrap document = document(BucketSettings.named("added"), CARTS, DEFAULT);

        assertThat(Bootstrap.read(Encoded.reader(document::write))).isEqualTo(document);
        assertThat(document.buckets()).map(BucketSettings::name).containsExactly("default", "carts", "added");
        assertThat(Share.originOf(MANIFEST).lineage()).containsExactly("first", "second");
        assertThat(document.neededLevel()).isEqualTo(Feature.BACKUPS.level());
    }

    @Test
    void aTimestampAheadOfTheClockRaisesOnlyTheHorizonsOfItsRange() {
        var share = new Share(document(CARTS, DEFAULT), SELF);
        var horizons = new Horizons();
        share.horizons(share.passedMs(MANIFEST)).forEach(horizons::restore);

        assertThat(IntStream.range(0, 4).mapToLong(horizons::ms))
                .containsExactly(NOW_MS, NOW_MS, NOW_MS + YEAR_MS + 1, NOW_MS + YEAR_MS + 1);
    }

    @Test
    void otherBucketsANewerLevelAndTooLittleRoomAreRefused() {
        for (Bootstrap unfit : List.of(document(DEFAULT), document(DEFAULT, BucketSettings.named("carts")))) {
            assertThatThrownBy(
                            () -> new Share(unfit, SELF).renumbering(MANIFEST).apply(new Key(1, NAME)))
                    .hasMessageContaining("needs the bucket carts with mode leader");
        }
        var share = new Share(document(CARTS, DEFAULT), SELF);
        assertThatThrownBy(() -> share.requireFit(manifest(Feature.KNOWN_LEVEL + 1)))
                .hasMessageContaining("manifest.json has feature level");
        share.requireRoom(MANIFEST, 100 << 20, share.own().subList(0, 1), 30 << 20);
        assertThatThrownBy(() -> share.requireRoom(MANIFEST, 100 << 20, share.own(), 30 << 20))
                .hasMessageContaining("about 100 MiB");
    }

    @Test
    void aClusterBeginsEmptyOnlyIfTheStoreHasNoBackupAndNoneWasNamed() {
        var none = new BackupChoice.Listing(new Catalogue(List.of(), List.of(), List.of()));
        var early = new BackupChoice("latest", OptionalLong.of(1), BackupChoice.IfNone.EMPTY);
        var named = new BackupChoice(MANIFEST.heading().ref().id(), OptionalLong.empty(), BackupChoice.IfNone.EMPTY);

        assertThat(early.in(none, "")).isEmpty();
        assertThatThrownBy(() -> named.in(none, "")).isInstanceOf(BackupFailure.class);
        assertThatThrownBy(() -> early.in(
                        new BackupChoice.Listing(new Catalogue(List.of(MANIFEST.summary()), List.of(), List.of())), ""))
                .isInstanceOf(BackupFailure.class);
    }

    @Test
    void anEmptyBucketMayBeLeftOutAndTheOthersMoveUp() {
        var stored = new Manifest(
                MANIFEST.heading(), List.of(DEFAULT, BucketSettings.named("typo"), CARTS), MANIFEST.ranges());
        var share = new Share(document(CARTS, DEFAULT).from(Share.originOf(stored)), SELF);
        share.requireFit(stored);
        var keys = share.renumbering(stored);

        assertThat(keys.apply(new Key(2, NAME))).contains(new Key(1, NAME));
        assertThat(keys.apply(new Key(2, NAME).hidden(NAME))).contains(new Key(1, NAME).hidden(NAME));
        assertThat(keys.apply(new Key(1, NAME).hidden(NAME))).as("a receipt").isEmpty();
        assertThat(share.content()).isNotEqualTo(new Share(document(DEFAULT), SELF).content());
    }

    @Test
    void theKeysOfADeletedBucketDoNotReachALaterOneOfItsName() {
        var stored = new Manifest(MANIFEST.heading(), List.of(DEFAULT, CARTS.deleted(), CARTS), MANIFEST.ranges());
        var keys = new Share(document(CARTS, DEFAULT).from(Share.originOf(stored)), SELF).renumbering(stored);

        assertThat(keys.apply(new Key(1, NAME))).isEmpty();
        assertThat(keys.apply(new Key(2, NAME))).contains(new Key(1, NAME));
    }

    @Test
    void theDatabasesOfAShardedRedisMoveUpTogetherAndFitNoOtherKindOfBucket() {
        BucketSettings sharded = BucketSettings.shardedRedis("carts");
        var stored = new Manifest(
                MANIFEST.heading(), List.of(DEFAULT, BucketSettings.named("typo"), sharded), MANIFEST.ranges());
        Key key = new Key(2, NAME).inDatabase(15);
        Bootstrap document = document(sharded, DEFAULT).from(Share.originOf(stored));

        assertThat(document.neededLevel()).isEqualTo(Feature.SHARDED_DATABASES.level());
        assertThat(new Share(document, SELF).renumbering(stored).apply(key)).contains(new Key(1, NAME).inDatabase(15));
        for (BucketSettings unfit : List.of(BucketSettings.redis("carts"), CARTS)) {
            var share = new Share(document(unfit, DEFAULT).from(Share.originOf(stored)), SELF);
            assertThatThrownBy(() -> share.renumbering(stored).apply(key))
                    .hasMessageContaining("carts with redis: true and crossSlot: true");
        }
    }

    private static Bootstrap document(BucketSettings... buckets) {
        var node = new RingNode(SELF, "node", "zone", 1, "127.0.0.1", new Ports(1, 2, 3, 4, 5));
        return new Bootstrap(
                "third",
                1,
                4,
                1,
                Level.ONE,
                Level.ONE,
                Durability.FSYNC,
                List.of(node),
                List.of(SELF),
                List.of(buckets),
                Share.originOf(MANIFEST).at(NOW_MS));
    }

    private static Manifest manifest(int level) {
        var ref = new BackupRef("second", BackupRef.idAt(NOW_MS, 1));
        return new Manifest(
                new Heading(ref, "", 1, NOW_MS, null, List.of("first"), level, false),
                List.of(DEFAULT, CARTS),
                List.of(half(0, NOW_MS - YEAR_MS), half(1, NOW_MS + YEAR_MS)));
    }

    private static StoredRange half(int which, long stampMs) {
        return new StoredRange(
                SlotRange.ALL.split(2).get(which),
                1,
                new Contents(1, 1, 100 << 20, Hlc.plus(9, stampMs)),
                "",
                List.of());
    }
}
