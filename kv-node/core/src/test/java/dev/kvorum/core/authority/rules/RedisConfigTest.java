package dev.kvorum.core.authority.rules;

import static dev.kvorum.core.ring.RedisSetting.EVENTS;
import static dev.kvorum.core.ring.RedisSetting.SLOW_US;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.AlterBucket;
import dev.kvorum.core.authority.command.Command.Configure;
import dev.kvorum.core.authority.command.Command.DeclareBucket;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RedisConfig;
import dev.kvorum.core.ring.RedisSetting;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests what wins among a bucket's declared settings of Redis, and those that its clients set. */
class RedisConfigTest {

    private static final BucketSettings SHOP = BucketSettings.redis("shop");

    private final Cluster cluster = Cluster.upgraded(Feature.KNOWN_LEVEL, 3);
    private final int number;

    RedisConfigTest() {
        cluster.must(new Command.RaiseFeatureLevel(Feature.CHANGE_LOG.level()));
        cluster.must(new DeclareBucket(SHOP));
        number = cluster.state.buckets().size() - 1;
    }

    @Test
    void bothWaitForTheirFeatureLevel() {
        assertThat(cluster.refusal(set(EVENTS, "xE"))).isEqualTo(RefusalCode.BUILD_TOO_OLD);
        assertThat(cluster.refusal(new AlterBucket(declaring("Ex")))).isEqualTo(RefusalCode.BUILD_TOO_OLD);
    }

    @Test
    void aClientOverridesADeclarationUntilThatSettingIsDeclaredDifferently() {
        raise();
        cluster.must(new AlterBucket(declaring("Ex")));
        cluster.must(set(EVENTS, "AK"));
        cluster.must(set(SLOW_US, "5"));
        cluster.must(new DeclareBucket(declaring("Ex")));
        cluster.must(new AlterBucket(declaring("Ex").withDatabase(0)));
        assertThat(stored(EVENTS)).isEqualTo("AK");

        cluster.must(new AlterBucket(declaring("Eg")));
        assertThat(stored(EVENTS)).isEqualTo("Eg");
        cluster.must(set(EVENTS, "AK"));
        cluster.must(new AlterBucket(SHOP));
        assertThat(stored(EVENTS)).isNull();
        assertThat(stored(SLOW_US)).isEqualTo("5");
    }

    @Test
    void aValueFromTheMemoryOfOlderNodesReplacesNone() {
        raise();
        cluster.must(new AlterBucket(declaring("Ex")));
        var values = values(EVENTS, "AK");
        values.put(SLOW_US, "5");
        cluster.must(new Configure(number, values, true));

        assertThat(stored(EVENTS)).isEqualTo("Ex");
        assertThat(stored(SLOW_US)).isEqualTo("5");
    }

    @Test
    void aDeletedBucketTakesItsSettingsAlong() {
        raise();
        cluster.must(set(EVENTS, "AK"));
        cluster.must(new Command.DeleteBucket(cluster.state.bucketId(number)));

        assertThat(cluster.refusal(set(EVENTS, "xE"))).isEqualTo(RefusalCode.BUCKET_UNKNOWN);
        assertThat(stored(EVENTS)).isNull();
    }

    private void raise() {
        cluster.must(new Command.RaiseFeatureLevel(Feature.STORED_CONFIG.level()));
    }

    private @Nullable String stored(RedisSetting setting) {
        return cluster.stored().buckets().get(number).config().get(setting);
    }

    private Configure set(RedisSetting setting, String value) {
        return new Configure(number, values(setting, value), false);
    }

    private static BucketSettings declaring(String events) {
        return SHOP.with(RedisConfig.NONE.declaring(values(EVENTS, events)));
    }

    private static SortedMap<RedisSetting, String> values(RedisSetting setting, String value) {
        SortedMap<RedisSetting, String> values = new TreeMap<>();
        values.put(setting, value);
        return values;
    }
}
