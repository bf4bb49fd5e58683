package dev.kvorum.core.authority.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.DeclareBucket;
import dev.kvorum.core.authority.command.Command.DeleteBucket;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BucketDeletionTest {
    private static final BucketSettings SHOP = BucketSettings.named("shop").withDatabase(1);

    private final Cluster cluster = Cluster.upgraded(Feature.KNOWN_LEVEL, 3);

    @BeforeEach
    void declare() {
        cluster.apply(new Command.RaiseFeatureLevel(Feature.BUCKET_DELETION.level()));
        cluster.apply(new DeclareBucket(SHOP));
    }

    @Test
    void aLaterBucketGetsNameAndDatabaseButIsSafeFromTheOldCommand() {
        var deletion = deletion(1);
        BucketSettings later = BucketSettings.led("shop").withDatabase(1);
        cluster.apply(deletion);
        cluster.apply(new DeclareBucket(later));

        assertThat(cluster.apply(deletion)).isInstanceOf(CommandResult.Done.class);
        assertThat(cluster.stored().buckets()).endsWith(SHOP.deleted(), later);
    }

    @Test
    void aDeletionFencesTheNodesThatHaveNotHeardOfIt() {
        long before = cluster.state.epoch();

        cluster.apply(deletion(1));

        assertThat(cluster.state.shards()).allMatch(shard -> shard.epoch() > before);
    }

    @Test
    void aDeletionFreesAPlace() {
        StateDraft draft = new StateDraft(cluster.state);
        while (draft.buckets.size() < AuthorityState.MAX_BUCKETS) {
            draft.buckets.add(BucketSettings.named("b" + draft.buckets.size()));
        }
        cluster.state = draft.toState();
        var more = new DeclareBucket(BucketSettings.named("more"));
        assertThat(cluster.refusal(more)).isEqualTo(RefusalCode.BAD_REQUEST);

        cluster.apply(deletion(1));

        assertThat(cluster.apply(more)).isInstanceOf(CommandResult.Done.class);
    }

    @Test
    void onlyTheIdOfABucketOtherThanDefaultDeletes() {
        assertThat(cluster.refusal(deletion(0))).isEqualTo(RefusalCode.BUCKET_FIXED);
        assertThat(cluster.refusal(new DeleteBucket("shop"))).isEqualTo(RefusalCode.BUCKET_UNKNOWN);
        assertThat(cluster.refusal(new DeclareBucket(SHOP.deleted()))).isEqualTo(RefusalCode.BAD_REQUEST);
        assertThat(Cluster.running(4).state.bucketId(0)).isNotEqualTo(cluster.state.bucketId(0));
    }

    @Test
    void aDeletionWaitsForTheFeatureLevel() {
        assertThat(Cluster.running(3).refusal(deletion(1))).isEqualTo(RefusalCode.BUILD_TOO_OLD);
    }

    @Test
    void aDeletionWaitsForABackupThatWasAskedForEarlier() {
        cluster.apply(new Command.ChangeJobs(new JobChange.Ask("20270105T090000Z-3f9a", JobOrder.backup("last"), 1)));

        assertThat(cluster.refusal(deletion(1))).isEqualTo(RefusalCode.CHANGE_RUNNING);
    }

    private DeleteBucket deletion(int number) {
        return new DeleteBucket(cluster.state.bucketId(number));
    }
}
