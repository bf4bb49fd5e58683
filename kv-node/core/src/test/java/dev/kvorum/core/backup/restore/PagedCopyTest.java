package dev.kvorum.core.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PagedCopyTest {
    private enum Existing {
        KEEP,
        OVERWRITE
    }

    private static final BucketSettings BUCKET = BucketSettings.led("redis");
    private static final int ELEMENTS = 300;
    private static final Achieved ACHIEVED = new Achieved(2, 1, Durability.FSYNC, 1, Achieved.Repair.NONE_NEEDED);

    private final MemoryRedis redis = MemoryRedis.led();
    private final Key key = redis.key("list");
    private final Map<Key, KvObject> backup = new LinkedHashMap<>();

    @BeforeEach
    void backUpAListWithTwoLevelsOfLinks() {
        for (int element = 0; element < ELEMENTS; element++) {
            redis.call("RPUSH", "list", element + "x".repeat(5_000));
        }
        backup.putAll(redis.store);
    }

    @Test
    void anEqualKeyFromAfterTheRestoresBeginningCountsAsWritten() {
        KvObject present = Objects.requireNonNull(backup.get(key));
        Sibling value = present.siblings().getFirst();
        long writtenMs = Hlc.millis(value.hlc());
        var met = new ClientReply.ConditionFailed(present, writtenMs, ACHIEVED);
        var paged = new PagedComparison(
                key,
                id -> Objects.requireNonNull(backup.get(key.hidden(id.name())))
                        .siblings()
                        .getFirst()
                        .value(),
                each -> new ClientReply.Value(Objects.requireNonNull(backup.get(each)), writtenMs, ACHIEVED));

        assertThat(Rewrite.count(key, List.of(value), met, writtenMs - 1)).isEqualTo(RestoreCounts.WRITTEN);
        assertThat(paged.count(value, writtenMs - 1)).isEqualTo(RestoreCounts.WRITTEN);
        assertThat(Rewrite.count(key, List.of(value), met, writtenMs).kept()).isOne();
        assertThat(paged.count(value, writtenMs).kept()).isOne();
    }

    @Test
    void theCopyAppearsAtOnceAndOutlivesTheOriginalsPages() {
        Answer whole = redis.call("LRANGE", "list", "0", "-1");
        long objects = liveObjects();
        redis.call("LTRIM", "list", "0", "9");
        Answer ten = redis.call("LLEN", "list");

        assertThat(copy(
                        Existing.OVERWRITE,
                        () -> assertThat(redis.call("LLEN", "list")).isEqualTo(ten)))
                .isEqualTo(RestoreCounts.WRITTEN);

        assertThat(liveObjects()).isEqualTo(objects);
        assertThat(redis.call("LRANGE", "list", "0", "-1")).isEqualTo(whole);
    }

    @Test
    void aKeyThatAppearsBeforeAnyProgramIsKeptAndNoPageStays() {
        int[] programs = {0};
        copy(Existing.OVERWRITE, () -> programs[0]++);
        assertThat(programs[0]).isGreaterThan(3);
        for (int before = 0; before < programs[0]; before++) {
            redis.store.clear();
            int[] left = {before};
            assertThat(copy(Existing.KEEP, () -> redis.call(left[0]-- == 0 ? "INCR" : "GET", "list")))
                    .isEqualTo(RestoreCounts.ofDifferent(key));
            assertThat(liveObjects()).isOne();
        }
    }

    @Test
    void aCopyThatStandsStillFailsAndNoPageStays() {
        redis.store.clear();

        assertThatThrownBy(() -> copy(Existing.KEEP, () -> redis.pass(Programs.RECEIPT_MS)))
                .isInstanceOf(BackupFailure.class);

        assertThat(redis.store).hasSizeGreaterThan(10);
        assertThat(liveObjects()).isZero();
    }

    @Test
    void aCollectionThatLacksAPageIsNamed() {
        backup.keySet().removeIf(Key::isHidden);

        assertThat(((Rewrite.Skipped) plan(Existing.KEEP)).tally().unfit().examples())
                .containsExactly("'list' (the collection is damaged or lacks a page)");
    }

    @Test
    void theFieldsOfAHashKeepTheirTimesInPagesAndAsOneValue() {
        redis.store.clear();
        for (int field = 0; field < 40; field++) {
            String expiry = field % 2 == 0 ? "EX " + (100 + field) : "KEEPTTL";
            redis.call(("HSETEX list " + expiry + " FIELDS 1 " + field + " " + "x".repeat(1_000)).split(" ", -1));
        }
        backup.putAll(redis.store);
        redis.pass(101_000);
        Answer times = Answer.array(Answer.integer(-2), Answer.integer(-1), Answer.integer(1));

        redis.store.clear();
        assertThat(copy(Existing.KEEP, () -> {})).isEqualTo(RestoreCounts.WRITTEN);
        assertThat(redis.call("HTTL", "list", "FIELDS", "3", "0", "1", "2")).isEqualTo(times);
        Answer all = redis.call("HGETALL", "list");
        assertThat(((Answer.Pairs) all).elements()).hasSize(2 * 39);

        redis.store.clear();
        var quorum = BucketSettings.named("q").with(new BucketTraits(false, false, BucketTraits.MAX_PAIR_BYTES, false));
        redis.run(MemoryRedis.request(key, ((Rewrite.Single) plan(Existing.KEEP, quorum)).put()));
        assertThat(redis.call("HTTL", "list", "FIELDS", "3", "0", "1", "2")).isEqualTo(times);
        assertThat(redis.call("HGETALL", "list")).isEqualTo(all);
    }

    private RestoreCounts copy(Existing existing, Runnable beforeEachProgram) {
        return new PagedCopy(key, ((Rewrite.Paged) plan(existing)).put(), this::page, 7).run(program -> {
            beforeEachProgram.run();
            return redis.run(MemoryRedis.request(program.steps().getFirst().key(), program));
        });
    }

    private Rewrite.Plan plan(Existing existing) {
        return plan(existing, BUCKET);
    }

    private Rewrite.Plan plan(Existing existing, BucketSettings target) {
        Sibling value =
                Objects.requireNonNull(backup.getOrDefault(key, KvObject.ABSENT).latest());
        return Rewrite.of(List.of(BUCKET), new JobOrder.Selection("redis", "", "redis", existing == Existing.OVERWRITE))
                .plan(key, value, target, this::page);
    }

    private byte[] page(PageId id) {
        Sibling page =
                backup.getOrDefault(key.hidden(id.name()), KvObject.ABSENT).latest();
        return page == null ? new byte[0] : page.value();
    }

    /** First reads what has expired and has links, as the leader does. */
    private long liveObjects() {
        List<Key> due = redis.store.entrySet().stream()
                .filter(each -> each.getValue().newest(redis.nowMs()) == null
                        && !Orphans.linksOf(each.getValue()).isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        due.forEach(list -> redis.run(MemoryRedis.request(list, new Operation.Read())));
        return due.isEmpty()
                ? redis.store.values().stream()
                        .filter(object -> object.newest(redis.nowMs()) != null)
                        .count()
                : liveObjects();
    }
}
