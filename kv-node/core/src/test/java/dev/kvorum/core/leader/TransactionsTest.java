package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.state.memory.NodeMemory;
import dev.kvorum.core.leader.journal.JournalRecords;
import dev.kvorum.core.leader.transaction.KeyLocks;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys a, b and c lie in three different shards. */
class TransactionsTest {

    private static final int SHARD_OF_B = shardOf("b");

    private final ThreeLanes nodes = new ThreeLanes(ThreeLanes.LED.with(
            new BucketTraits(false, false, BucketTraits.MAX_PIECE_BYTES, false).with(CrossSlot.ORDER_BY_CONNECTION)));

    private int leader;

    private static int shardOf(String key) {
        return ThreeLanes.ring(ThreeLanes.LED, 1, 0)
                .ring()
                .shardOf(ThreeLanes.key(key).slot());
    }

    private long submit(String line) {
        return nodes.submit(2, line);
    }

    private String answer(long request) {
        return text(nodes.whole(2, nodes.answerTo(request)));
    }

    private static String text(Answer answer) {
        return switch (answer) {
            case Answer.Array(List<Answer> all) ->
                all.stream().map(TransactionsTest::text).collect(Collectors.joining(" "));
            case Answer.Bulk(byte[] bytes) -> new String(bytes, StandardCharsets.UTF_8);
            case Answer.Int(long number) -> Long.toString(number);
            default -> answer.equals(Answer.OK) ? "OK" : answer.equals(Answer.NIL) ? "nil" : answer.toString();
        };
    }

    private String call(String line) {
        return answer(submit(line));
    }

    private static String repeated(int count, String pattern) {
        return IntStream.range(0, count)
                .mapToObj(number -> pattern.replace("#", "" + number))
                .collect(Collectors.joining());
    }

    private void deliver() {
        nodes.withholds = _ -> false;
        nodes.withheld.forEach(Runnable::run);
        nodes.withheld.clear();
    }

    private void failOver() {
        nodes.kill(0);
        leader = 1;
        deliver();
    }

    @AfterEach
    void nothingIsLeft() {
        nodes.run(8_000);
        assertThat(nodes.leaders(leader).openTransactions()).isZero();
        assertThat(nodes.leaders(leader).transactionCounts().intents()).isZero();
        assertThat(nodes.leaders(leader).journalBytes()).isZero();
        assertThat(nodes.strayPages(2)).isEmpty();
        assertThat(nodes.disks.get(2).objects.keySet()).noneMatch(JournalRecords::isRecord);
    }

    @Test
    void aReadAcrossSlotsWritesNothing() {
        assertThat(call("MSET a 1 b 2")).isEqualTo("OK");
        nodes.run(2_000);
        int writes = nodes.disks.get(2).writes;
        assertThat(call("MGET a b c")).isEqualTo("1 2 nil");
        assertThat(nodes.disks.get(2).writes).isEqualTo(writes);
    }

    @Test
    void onlyTheKeysOfAnIntentWaitForItsCommit() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        assertThat(nodes.reply(submit("MSET a 1 b 2")).revision()).isZero();
        long read = submit("GET b");
        for (int times = 0; times < 60; times++) {
            assertThat(call("SET {b}other " + "x".repeat(200_000))).isEqualTo("OK");
        }
        assertThat(nodes.isAnswered(read)).isFalse();
        deliver();
        assertThat(answer(read)).isEqualTo("2");
    }

    @Test
    void aRequestThatWaitsTooLongForALockIsRefusedWithoutEffect() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET a 1 b 2");
        assertThat(List.of(submit("SET b 3"), submit("MSET c 4 b 4")))
                .map(nodes::reply)
                .containsOnly(KeyLocks.LOCKED);
        deliver();
        assertThat(call("MGET a b c")).isEqualTo("1 2 nil");
    }

    @Test
    void anAttemptFreesItsOtherKeysWhileItNeedsOneWhoseCoordinatorIsAway() {
        nodes.fails =
                message -> message instanceof TransactionMessage.Commit || message instanceof TransactionMessage.Ask;
        call("MSET a 1 b 2");
        long stuck = submit("MSET c 4 b 4");
        nodes.run(500);
        long read = submit("GET c");
        nodes.run(50);
        assertThat(nodes.isAnswered(read)).isTrue();
        assertThat(nodes.reply(stuck)).isEqualTo(KeyLocks.IN_DOUBT);
        nodes.fails = _ -> false;
        assertThat(call("MGET a b c")).isEqualTo("1 2 nil");
    }

    @Test
    void aLargeTransactionDoesNotWaitForOneThatNeedsAnUnavailableShard() {
        call("MSET a " + "x".repeat(2_000_000) + " c 1");
        nodes.fails = message -> message.keys().contains(ThreeLanes.key("b"));
        long stuck = submit("MGET c b");
        nodes.run(10);
        long large = submit("COPY a c REPLACE");
        nodes.run(300);
        assertThat(nodes.isAnswered(large)).isTrue();
        assertThat(answer(large)).isEqualTo("1");
        assertThat(nodes.reply(stuck).failure()).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{b}other", "a"})
    void theStoresGetAnAnchorThatLinksAllChunksOfAStagedChange(String first) {
        call("MSET " + first + " 1" + repeated(200, " {b}# " + "x".repeat(10_000)));
        nodes.run(1_000);
        List<ReplicationMessage.WriteReplica> published = nodes.writes();
        assertThat(published.stream().map(write -> Orphans.pageOf(write.key())).filter(Objects::nonNull))
                .isNotEmpty()
                .isSubsetOf(published.stream()
                        .flatMap(write -> Orphans.linksOf(write.object()).stream())
                        .toList());
    }

    @Test
    void anEarlierRoundThatStaysInTheJournalDoesNotHideAStagedChangeFromTheNextLeader() {
        String besideB = IntStream.range(0, 100)
                .mapToObj(number -> "other" + number)
                .filter(name -> shardOf(name) == SHARD_OF_B)
                .findFirst()
                .orElseThrow();
        nodes.lost = sent -> sent.isWrite() && sent.message().toString().contains("/" + besideB + ",");
        call("SET " + besideB + " " + "x".repeat(1_000));
        call("SET b old");
        nodes.run(200);
        call("MSET b new" + repeated(200, " {b}# " + "x".repeat(10_000)));
        nodes.run(200);
        assertThat(call("GET b")).isEqualTo("new");
        nodes.lost = ThreeLanes.Sent::isWrite;
        failOver();
        String read = call("GET b");
        nodes.lost = _ -> false;
        assertThat(read).isEqualTo("new");
        assertThat(call("STRLEN " + besideB)).isEqualTo("1000");
    }

    @Test
    void theStagedSlotsOfAShardShareTheirRounds() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        nodes.sent.clear();
        call("MSET" + repeated(1_000, " key# " + "x".repeat(10_000)));
        assertThat(nodes.count(LeaderMessage.Accepted.class)).isLessThan(400);
        deliver();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2_000_000})
    void theNextLeadersFinishACommit(int bytes) {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET a " + "x".repeat(bytes) + " b " + "y".repeat(bytes));
        nodes.run(7_000);
        nodes.renewEpochs(1);
        nodes.run(100);
        failOver();
        assertThat(List.of(call("STRLEN a"), call("STRLEN b"))).containsOnly("" + bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2_000_000})
    void anAttemptWithoutADecisionLeavesNothingAndIsRepeated(int bytes) {
        nodes.withholds = message ->
                message instanceof TransactionMessage.Prepare && message.keys().contains(ThreeLanes.key("c"));
        long write = submit("MSETNX a 1 c 3 b " + "y".repeat(bytes));
        nodes.run(100);
        assertThat(nodes.leaders(0).transactionCounts().intents()).isOne();
        failOver();
        assertThat(answer(write)).isEqualTo("1");
    }

    @Test
    void opposingTransactionsAllEndAndShareTheirCommits() {
        call("RPUSH a" + repeated(200, " a#"));
        call("RPUSH b" + repeated(200, " b#"));
        List<Long> moves = IntStream.range(0, 400)
                .mapToObj(number -> submit(number % 2 == 0 ? "LMOVE a b LEFT RIGHT" : "LMOVE b a LEFT RIGHT"))
                .toList();
        assertThat(moves).map(this::answer).doesNotHaveDuplicates();
        assertThat(" " + call("LRANGE a 0 -1")).isEqualTo(repeated(200, " b#"));
        assertThat(nodes.leaders(0).transactionCounts().convoys()).isLessThan(20);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 2_000, 40_000})
    void aCollectionTakesItsPagesToAnotherSlot(int members) {
        call("ZADD a" + repeated(members, " # member#"));
        call("SADD b" + repeated(members, " former#"));
        assertThat(call("RENAME a b")).isEqualTo("OK");
        assertThat(call("ZUNIONSTORE c 2 a b")).isEqualTo("" + members);
        assertThat(" " + call("ZRANGE c 0 -1")).isEqualTo(repeated(members, " member#"));
        assertThat(call("EXISTS a b c")).isEqualTo("2");
    }

    @Test
    void keysThatOnlyARunFindsAreLockedToo() {
        call("RPUSH a" + repeated(3_000, " #"));
        call("MSET" + repeated(3_000, " weight# -#"));
        assertThat(call("SORT a BY weight* LIMIT 0 2 GET weight*")).isEqualTo("-2999 -2998");
    }

    @Test
    void onlyAFlushForClientsWaitsForIntents() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET a 1 b 2");
        List<String> flushed = new ArrayList<>();
        nodes.beforeLoad = () -> {
            nodes.beforeLoad = () -> {};
            nodes.leaders(0).flushAfterIntents(SHARD_OF_B, time -> time.ifPresent(_ -> flushed.add("listing")));
            nodes.leaders(0).flush(SHARD_OF_B, time -> time.ifPresent(_ -> flushed.add("sweep")));
        };
        call("GET c");
        nodes.run(500);
        assertThat(flushed).containsExactly("sweep");
        deliver();
        nodes.run(20);
        assertThat(flushed).containsExactly("sweep", "listing");
    }

    @Test
    void manyLargeReadsLeaveMemoryForTheirParticipants() {
        call("MSET" + repeated(20, " key# " + "x".repeat(10_000)));
        nodes.machine(0).chargeTo(new NodeMemory() {
            private long free = 6 << 20;

            @Override
            public boolean grow(long fromBytes, long toBytes) {
                boolean fits = toBytes - fromBytes <= free;
                free -= fits ? toBytes - fromBytes : 0;
                return fits;
            }

            @Override
            public void release(long bytes) {
                free += bytes;
            }

            @Override
            public boolean takeOverdraft() {
                return false;
            }
        });
        List<Long> reads = IntStream.range(0, 100)
                .mapToObj(_ -> submit("EXISTS" + repeated(20, " key#")))
                .toList();
        assertThat(reads).map(this::answer).containsOnly("20");
    }

    /** An answer with locks takes two of them. */
    private void setLargeValuesBesideB() {
        IntStream.range(0, 12).forEach(key -> call("SET {b}" + key + " " + "x".repeat(600_000)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void participantsGetMemoryWhileTheirCoordinatorHasTheOverdraft(int reads) {
        setLargeValuesBesideB();
        var memory = new OnlyOverdrafts();
        nodes.machine(0).chargeTo(memory);
        List<Long> all = IntStream.range(0, reads)
                .mapToObj(_ -> submit("EXISTS a" + repeated(12, " {b}#")))
                .toList();
        assertThat(all).map(this::answer).containsOnly("12");
        assertThat(memory.taken).isEmpty();
    }

    @Test
    void aParticipantIsAskedForAboutAsManyLargeValuesAsItsAnswerTakes() {
        setLargeValuesBesideB();
        List<Integer> asked = new ArrayList<>();
        nodes.withholds = message -> message instanceof TransactionMessage.Lock
                && !asked.add(message.keys().size());
        assertThat(call("EXISTS a" + repeated(12, " {b}#"))).isEqualTo("12");
        assertThat(asked).filteredOn(keys -> keys > 4).containsExactly(12);
    }

    @Test
    void aParticipantWithAnOverdraftLoadsLittleMoreThanItsAnswerTakes() {
        setLargeValuesBesideB();
        nodes.run(8_000);
        var memory = new OnlyOverdrafts();
        memory.taken.addAll(List.of("any", "participant"));
        nodes.machine(0).chargeTo(memory);
        long read = submit("EXISTS" + repeated(12, " {b}#") + " a");
        nodes.run(0);
        var loads = new AtomicInteger();
        nodes.beforeLoad = loads::incrementAndGet;
        nodes.withholds = TransactionMessage.Lock.class::isInstance;
        memory.taken.clear();
        nodes.run(50);
        assertThat(loads.get()).isBetween(2, 4);
        deliver();
        assertThat(answer(read)).isEqualTo("12");
    }

    @Test
    void smallValuesDoNotLetAParticipantLoadManyLargeOnesAtOnce() {
        call("MSET" + repeated(200, " {b}small# x"));
        IntStream.range(0, 40).forEach(key -> call("SET {b}" + key + " " + "x".repeat(600_000)));
        nodes.run(8_000);
        var loads = new AtomicInteger();
        var locks = new AtomicInteger();
        nodes.beforeLoad = loads::incrementAndGet;
        nodes.withholds = message -> message instanceof TransactionMessage.Lock lock
                && lock.keys().size() > 1
                && locks.incrementAndGet() > 1;
        long read = submit("EXISTS a" + repeated(200, " {b}small#") + repeated(40, " {b}#"));
        nodes.run(50);
        assertThat(loads.get()).isBetween(202, 220);
        deliver();
        assertThat(answer(read)).isEqualTo("240");
    }

    @Test
    void aParticipantGivesUpItsOverdraftWhileItWaitsForALock() {
        setLargeValuesBesideB();
        nodes.run(8_000);
        var memory = new OnlyOverdrafts();
        memory.taken.addAll(List.of("any", "participant"));
        nodes.machine(0).chargeTo(memory);
        nodes.withholds = TransactionMessage.Lock.class::isInstance;
        long older = submit("DEL a {b}0");
        nodes.run(20);
        nodes.withholds = _ -> false;
        long younger = submit("DEL c {b}0");
        nodes.run(20);
        deliver();
        nodes.run(20);
        memory.taken.remove("participant");
        nodes.run(50);
        assertThat(memory.participants).isGreaterThan(1);
        memory.taken.remove("any");
        assertThat(List.of(older, younger)).map(this::answer).containsExactly("1", "0");
    }

    @Test
    void pagesAreReadAheadButCountOnlyUnderTheLockOfTheirKey() {
        call("HSET {b}hash" + repeated(2_000, " field# old"));
        call("RPUSH a hash");
        String sort = "SORT a BY nosort GET {b}*->field7 STORE b";
        call(sort);
        List<TransactionMessage> first = new ArrayList<>();
        nodes.withholds = message -> message.keys().contains(ThreeLanes.key("{b}hash")) || !first.add(message);
        long again = submit(sort);
        nodes.run(20);
        assertThat(first).anyMatch(message -> message.keys().stream().anyMatch(Key::isHidden));
        call("HSET {b}hash field7 new");
        deliver();
        assertThat(answer(again)).isEqualTo("1");
        assertThat(call("LINDEX b 0")).isEqualTo("new");
    }

    @Test
    void aClosedShardDrainsAndHoldsBackOnlyWritesAcrossSlots() {
        nodes.withholds = TransactionMessage.Commit.class::isInstance;
        call("MSET a 1 b 1");
        Leading.Closing closing =
                Objects.requireNonNull(nodes.leaders(0).publisher(SHARD_OF_B)).close(1_000);
        assertThat(closing.isDrained()).isFalse();
        deliver();
        List<Long> writes = List.of(submit("MSET a 2 b 2"), submit("MSET b 2 c 2"));
        nodes.run(200);
        assertThat(closing.isDrained()).isTrue();
        assertThat(call("APPEND b x")).isEqualTo("2");
        assertThat(call("MGET a b c")).isEqualTo("1 1x nil");
        closing.reopen();
        assertThat(writes).map(this::answer).containsOnly("OK");
    }

    /** A node on which each request that is not small needs an overdraft. */
    private static final class OnlyOverdrafts implements NodeMemory {
        final Set<String> taken = new HashSet<>();

        /** How many participants have got their overdraft. */
        int participants;

        @Override
        public boolean grow(long fromBytes, long toBytes) {
            return toBytes <= SMALL_BYTES;
        }

        @Override
        public boolean takeOverdraft() {
            return taken.add("any");
        }

        @Override
        public void releaseOverdraft() {
            taken.remove("any");
        }

        @Override
        public boolean takeParticipantOverdraft() {
            boolean isTaken = taken.add("participant");
            participants += isTaken ? 1 : 0;
            return isTaken;
        }

        @Override
        public void releaseParticipantOverdraft() {
            taken.remove("participant");
        }
    }
}
