package dev.kvorum.core.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationMessage.HintsDropped;
import dev.kvorum.core.redis.keys.ScanCursor;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListingsTest {

    private static final BucketSettings BUCKET = BucketSettings.redis("default");
    private static final Key FIRST = new Key(BUCKET.keyNumber(0), new byte[] {'k'});

    private final ThreeLanes nodes = new ThreeLanes(BUCKET);
    private Grant grant = Grant.ALL;

    private static Key key(String name) {
        return FIRST.beside(name.getBytes(UTF_8));
    }

    private long submit(String... lines) {
        List<Step> steps = Stream.of(lines).map(this::step).toList();
        return nodes.submit(2, FIRST, ThreeLanes.program(steps));
    }

    private Step step(String line) {
        Operation.Call call = ThreeLanes.command(line);
        List<Key> keys =
                call.keys().stream().map(each -> FIRST.beside(each.bytes())).toList();
        return new Step(FIRST, new Operation.Call(call.words(), keys, call.onlyReads(), grant));
    }

    /** The answer to the last command of a transaction. */
    private Answer last(long request) {
        assertThat(nodes.reply(request).failure()).isNull();
        return ((ClientReply.Answered)
                        ((ClientReply.Ran) nodes.reply(request)).steps().getLast())
                .answer();
    }

    private Answer exec(String... lines) {
        return last(submit(lines));
    }

    private static List<String> names(Answer list) {
        return ((Answer.Array) list).elements().stream().map(ListingsTest::text).toList();
    }

    private static String text(Answer bulk) {
        return new String(((Answer.Bulk) bulk).bytes(), UTF_8);
    }

    private static Answer part(Answer page, int at) {
        return ((Answer.Array) page).elements().get(at);
    }

    private void fill(String prefix, int count) {
        exec(IntStream.range(100, 100 + count)
                .mapToObj(at -> "SET " + prefix + at + " v")
                .toArray(String[]::new));
        nodes.run(50);
    }

    @Test
    void listingShowsOwnChangesAndNeitherPagesNorExpiredKeys() {
        exec(
                "MSET a 1 b 2 c 3",
                "SET brief 1 PX 50",
                "RPUSH paged " + ("x".repeat(5_000) + " ").repeat(4).strip());
        nodes.run(1_000);

        assertThat(names(exec("DEL b", "SADD bb x", "RENAME c z", "KEYS *"))).containsExactly("a", "bb", "paged", "z");
        assertThat(names(exec("KEYS *", "SET aa 1", "SREM bb x", "KEYS [ab]*"))).containsExactly("a", "aa");
        assertThat(exec("DBSIZE")).isEqualTo(Answer.integer(4));
        assertThat(names(part(exec("SCAN 0 TYPE list"), 1))).containsExactly("paged");
        assertThat(IntStream.range(0, 40).mapToObj(_ -> text(exec("RANDOMKEY"))).distinct())
                .containsExactlyInAnyOrder("a", "aa", "paged", "z");
    }

    @Test
    void eachDatabaseIsListedByItself() {
        exec("MSET a 1 b 2 c 3", "MOVE a 1");
        nodes.run(50);

        assertThat(names(exec("MOVE b 1", "KEYS *"))).containsExactly("c");
        assertThat(exec("DEL c", "DBSIZE")).isEqualTo(Answer.ZERO);
    }

    @Test
    void listingShowsWhatIsOnlyInTheJournal() {
        exec("MSET a 1 b 2");
        nodes.run(50);
        Objects.requireNonNull(nodes.leaders(0).publisher(shard())).pause();
        exec("DEL a", "SET c 3");

        assertThat(nodes.disks.get(0).objects).doesNotContainKey(key("c"));
        assertThat(names(exec("KEYS *"))).containsExactly("b", "c");
    }

    private static int shard() {
        return ThreeLanes.ring(BUCKET, 1, 0).ring().shardOf(FIRST.slot());
    }

    @Test
    void listingThatHasSeenAnUndecidedWriteWaitsForItsRound() {
        exec("SET a 1");
        nodes.run(1_000);
        nodes.lost = sent -> sent.message() instanceof LeaderMessage.Accepted;
        submit("SET b 2");
        nodes.run(10);
        long listing = submit("KEYS *");
        nodes.run(100);
        assertThat(nodes.isAnswered(listing)).isFalse();

        nodes.lost = _ -> false;
        assertThat(names(last(listing))).containsExactly("a", "b");
    }

    @Test
    void successorListsWhatItHasAdopted() {
        exec("SET a 1");
        nodes.run(50);
        Objects.requireNonNull(nodes.leaders(0).publisher(shard())).pause();
        exec("SET b 2");
        nodes.kill(0);

        assertThat(names(exec("KEYS *"))).containsExactly("a", "b");
    }

    private void letSuccessorMissAKey() {
        exec("SET a 1");
        nodes.run(10);
        nodes.lost = sent -> sent.to() == 1 && sent.isWrite();
        exec("SET missed 2");
        nodes.run(2_000);
        nodes.lost = _ -> false;
        nodes.kill(0);
        assertThat(nodes.disks.get(1).objects).doesNotContainKey(key("missed"));
    }

    @Test
    void successorThatLacksAKeyListsOnlyAfterCatchingUpAndBlocksNoWriteMeanwhile() {
        letSuccessorMissAKey();
        long listing = submit("KEYS *");
        nodes.run(4_000);
        exec("SET b 3");
        assertThat(nodes.isAnswered(listing)).isFalse();
        assertThat(nodes.sent)
                .filteredOn(sent -> sent.to() == 2 && sent.message() instanceof HintsDropped)
                .hasSize(1);

        exec("GET missed");
        assertThat(names(last(listing))).containsExactly("a", "b", "missed");
    }

    @Test
    void successorThatNeverCatchesUpRefusesWithoutAnEffect() {
        letSuccessorMissAKey();
        long listing = submit("DEL a", "KEYS *");
        nodes.run(15_000);

        assertThat(nodes.reply(listing).failure()).isNotNull().returns(ErrorCode.OVERLOADED, Failed::code);
        assertThat(exec("EXISTS a")).isEqualTo(Answer.ONE);
    }

    @Test
    void listingThatLeavesOutAnExpiredKeyStoresItsTimeForASuccessorWithASlowerClock() {
        long endMs = nodes.nowMs() + 20_000;
        exec("SET lock 1 PXAT " + endMs);
        nodes.run(21_000);

        assertThat(names(exec("KEYS *"))).isEmpty();
        assertThat(IntStream.range(0, 8).mapToLong(nodes.leaders(1)::journalTime))
                .anyMatch(time -> Hlc.millis(time) > endMs);
    }

    @Test
    void scanThatDeletesWhatItGetsMissesNothingAcrossCallsAndAFailover() {
        fill("k", 100);
        List<String> seen = new ArrayList<>();
        String cursor = "0";
        do {
            Answer page = exec("SCAN " + cursor + " MATCH k* COUNT 7");
            cursor = text(part(page, 0));
            seen.addAll(names(part(page, 1)));
            exec("DEL " + String.join(" ", names(part(page, 1))));
            if (seen.size() == 49) {
                nodes.kill(0);
            }
        } while (!cursor.equals("0"));

        assertThat(seen).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void cursorOfADeletedKeyGoesOnWhereItWasOrElseBeginsAgain() {
        fill("k", 10);
        String cursor = text(part(exec("SCAN 0 COUNT 3"), 0));
        exec("DEL k103");
        assertThat(names(part(exec("SCAN " + cursor + " COUNT 1"), 1))).containsExactly("k104");

        nodes.kill(0);
        assertThat(names(part(exec("SCAN " + cursor + " COUNT 1"), 1))).containsExactly("k100");
        assertThat(exec("SCAN 17")).isEqualTo(ScanCursor.invalid().answer());
    }

    @Test
    void prefixAndPermissionsLimitWhatIsReadAndShown() {
        Stream.of("a", "b", "c").forEach(prefix -> fill(prefix, 200));
        assertThat(names(exec("KEYS b10*"))).hasSize(10);
        assertThat(nodes.disks.get(0).listed).isEqualTo(11);

        grant = new Grant(
                Stream.of("c299", "a10", "a101")
                        .map(each -> each.getBytes(UTF_8))
                        .toList(),
                List.of());
        assertThat(exec("DBSIZE")).isEqualTo(Answer.integer(11));
        assertThat(nodes.disks.get(0).listed).isLessThan(30);
        assertThat(names(exec("KEYS b*"))).isEmpty();
        String cursor = text(part(exec("SCAN 0"), 0));
        assertThat(cursor).isEqualTo(Long.toString(ScanCursor.at(key("c299")).number()));
        assertThat(exec("SCAN " + cursor)).isEqualTo(Answer.array(Answer.bulk("0"), Answer.array(Answer.bulk("c299"))));
    }

    @Test
    void unreadableStoreFailsTheWholeProgram() {
        exec("SET a 1");
        nodes.disks.get(0).refusesListing = true;

        assertThat(nodes.reply(submit("DEL a", "KEYS *")).failure())
                .isNotNull()
                .returns(Outcome.NOT_APPLIED, Failed::outcome);
        assertThat(exec("EXISTS a")).isEqualTo(Answer.ONE);
    }

    @Test
    void otherBucketsNameTheSetting() {
        assertThat(MemoryRedis.quorum().call("KEYS", "*"))
                .isEqualTo(Answer.error("ERR KEYS in a script or transaction needs a bucket with oneSlot: true"
                        + " or crossSlot: true" + BucketTraits.REDIS_REMEDY));
    }
}
