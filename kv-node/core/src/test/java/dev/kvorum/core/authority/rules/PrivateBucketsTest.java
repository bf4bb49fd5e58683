package dev.kvorum.core.authority.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.AlterBucket;
import dev.kvorum.core.authority.command.Command.DeclareBucket;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests which buckets are closed to anonymous clients, and that no bucket inherits the keys of a forgotten one. */
class PrivateBucketsTest {

    private static final BucketSettings CART = BucketSettings.redis("cart");
    private static final Command RAISE = new Command.RaiseFeatureLevel(Feature.PRIVATE_BUCKETS.level());

    private final Cluster cluster = Cluster.upgraded(Feature.KNOWN_LEVEL, 3);

    PrivateBucketsTest() {
        cluster.must(new Command.RaiseFeatureLevel(Feature.CHANGE_LOG.level()));
    }

    @Test
    void whatTheFormerCommandCreatedIsPrivateAtOnceAndOutlastsItsUserFromTheNextLevelOn() {
        declareWithNamesake(CART, "");
        declareWithNamesake(BucketSettings.named("quorum"), "");
        declareWithNamesake(BucketSettings.redis("numbered").withDatabase(0), "");
        declareWithNamesake(BucketSettings.redis("of-kvuser"), "the operator");
        cluster.must(new DeclareBucket(BucketSettings.redis("user-app-0123456789abcdef")));
        assertThat(privateBuckets()).containsExactly("cart", "user-app-0123456789abcdef");
        assertThat(cluster.state.buckets()).as("older nodes read them").noneMatch(BucketSettings::markedPrivate);

        cluster.must(RAISE);
        cluster.must(new Command.DeleteUser("cart"));
        declareWithNamesake(BucketSettings.redis("shared"), "");

        assertThat(privateBuckets()).containsExactly("cart", "user-app-0123456789abcdef");
    }

    @Test
    void aMarkWaitsForItsLevelIsStoredAndIsNeverRemoved() {
        assertThat(cluster.refusal(new DeclareBucket(CART.asPrivate()))).isEqualTo(RefusalCode.BUILD_TOO_OLD);
        cluster.must(RAISE);
        cluster.must(new DeclareBucket(CART.asPrivate()));

        cluster.must(new DeclareBucket(CART));
        cluster.must(new AlterBucket(CART.withDatabase(0)));

        assertThat(cluster.stored().buckets()).endsWith(CART.withDatabase(0).asPrivate());
    }

    @Test
    void aRecoverySkipsTheNumbersOfBucketsAndUsers() {
        cluster.must(RAISE);
        declareWithNamesake(CART, "");
        int used = cluster.state.buckets().size();

        recover();
        declareWithNamesake(BucketSettings.named("forgotten"), "");

        assertThat(cluster.stored().buckets().subList(used, used + Buckets.SKIPPED_NUMBERS))
                .allMatch(BucketSettings::isDeleted);
        assertThat(cluster.state.buckets()).endsWith(BucketSettings.named("forgotten"));
        assertThat(cluster.state.users().revision()).isGreaterThan(Rules.RECOVERY_BLOCK);
    }

    @Test
    void aRecoveryBesideOlderNodesSkipsOnlyWhenTheLevelRises() {
        recover();
        assertThat(cluster.state.buckets()).hasSize(1);

        cluster.must(RAISE);
        cluster.must(RAISE);

        assertThat(cluster.state.buckets()).hasSize(1 + Buckets.SKIPPED_NUMBERS).noneMatch(BucketSettings::isLed);
    }

    @Test
    void manyRecoveriesLeaveANumberAndIgnoredPasswords() {
        cluster.must(RAISE);
        for (int count = 0; count < 40; count++) {
            recover();
        }

        cluster.must(new DeclareBucket(CART));
        assertThat(cluster.state.users().revision()).isZero();
    }

    private void recover() {
        cluster.must(new Command.Recover(cluster.state.charter().generation() + 1, List.of(Cluster.id(0))));
    }

    private void declareWithNamesake(BucketSettings bucket, String owner) {
        cluster.must(new DeclareBucket(bucket));
        var user = new User(bucket.name(), Rights.on(bucket.name()), null, bucket.name(), owner);
        assertThat(cluster.apply(new Command.PutUser(user, 0, OptionalLong.empty())))
                .isInstanceOf(CommandResult.UserKept.class);
    }

    private List<String> privateBuckets() {
        return cluster.state.buckets().stream()
                .map(BucketSettings::name)
                .filter(cluster.state::isPrivate)
                .toList();
    }
}
