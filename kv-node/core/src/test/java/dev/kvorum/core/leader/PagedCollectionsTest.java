package dev.kvorum.core.leader;

import static dev.kvorum.core.leader.ThreeLanes.command;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.version.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PagedCollectionsTest {
    private static final String LARGE = "x".repeat(5_000);

    private final ThreeLanes nodes = new ThreeLanes(ThreeLanes.LARGEST_PAIRS);

    private Answer call(String line) {
        return nodes.answerTo(nodes.submit(2, line));
    }

    private void fill() {
        for (int part = 0; part < 3; part++) {
            call("RPUSH key" + (" " + LARGE).repeat(100));
        }
        nodes.run(10);
        assertThat(pages()).isGreaterThan(300);
    }

    private long pages() {
        return nodes.disks.get(2).objects.entrySet().stream()
                .filter(each -> each.getKey().isHidden()
                        && each.getValue().siblings().getFirst().kind() != Kind.TOMBSTONE)
                .count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL key", "SET key text", "LTRIM key 1 0", "PEXPIRE key 500", "RENAME {key}2 key"})
    void nextLeaderDeletesThePagesThatWereCutOff(String line) {
        fill();
        call("SET {key}2 text");
        call(line);
        assertThat(pages()).isGreaterThan(290);
        nodes.kill(0);
        nodes.run(6_000);
        assertThat(pages()).isZero();
    }

    @Test
    void renamedAndPersistedCollectionKeepsItsPages() {
        fill();
        long before = pages();
        call("PEXPIRE key 500");
        call("RENAME key {key}2");
        call("PERSIST {key}2");
        nodes.run(3_000);
        assertThat(pages()).isEqualTo(before);
        assertThat(call("LINDEX {key}2 150")).isEqualTo(Answer.bulk(LARGE.getBytes(UTF_8)));
    }

    @Test
    void pagesThatOneProgramMakesAndCutsOffAreDeleted() {
        var steps = List.of(
                new Step(ThreeLanes.KEY, command("RPUSH key" + (" " + LARGE).repeat(10))),
                new Step(ThreeLanes.KEY, ThreeLanes.put(1)));
        var program = ThreeLanes.program(steps);
        assertThat(nodes.reply(nodes.submit(0, ThreeLanes.KEY, program)).failure())
                .isNull();
        nodes.run(100);
        assertThat(pages()).isZero();
    }

    @Test
    void readEndsAlthoughEachLoadIsOvertakenByAWrite() {
        fill();
        call("RPUSH key" + (" " + LARGE).repeat(100));
        long read = nodes.submit(0, "LINDEX key 390");
        List<Long> writes = new ArrayList<>();
        // Each push stays in the key's value and needs no load, but moves the wanted rank to another page.
        nodes.beforeLoad = () -> {
            if (!nodes.isAnswered(read) && writes.size() < 300) {
                writes.add(nodes.submit(0, "LPUSH key x"));
            }
        };
        assertThat(nodes.answerTo(read)).isInstanceOf(Answer.Bulk.class);
        assertThat(writes).hasSizeBetween(16, 25);
        assertThat(List.copyOf(writes)).allMatch(write -> nodes.answerTo(write) instanceof Answer.Int);
    }

    @Test
    void commandWithManyMembersLoadsItsPagesTogether() {
        MemoryRedis redis = MemoryRedis.led();
        StringBuilder pairs = new StringBuilder();
        for (int member = 1; member <= 10_000; member++) {
            pairs.append(' ').append(member).append(' ').append(member);
            if (member % 1_000 == 0) {
                for (String add : List.of("HSET h", "SADD s", "ZADD z")) {
                    assertThat(redis.call((add + pairs).split(" ", -1))).isEqualTo(Answer.integer(1_000));
                    assertThat(redis.runs).as(add).isLessThan(8);
                }
                pairs.setLength(0);
            }
        }
        for (String line : List.of("SPOP s 200", "ZPOPMIN z 200", "HRANDFIELD h 200")) {
            assertThat(redis.ask(line)).isNotInstanceOf(Answer.Failure.class);
            assertThat(redis.runs).as(line).isLessThan(8);
        }
    }

    @Test
    void largestElementsWaitForRoomInTheJournal() {
        nodes.disks.forEach(disk -> disk.refusesObjects = true);
        List<Long> writes = new ArrayList<>();
        while (writes.size() < 30) {
            writes.add(nodes.submit(0, "RPUSH key " + "x".repeat(131_000)));
        }
        nodes.run(50);
        assertThat(nodes.leaders(0).journalBytes()).isBetween(3_000_000L, (3L << 20) + 140_000);
        nodes.disks.forEach(disk -> disk.refusesObjects = false);
        assertThat(writes).extracting(nodes::answerTo).doesNotHaveDuplicates().contains(Answer.integer(30));
    }
}
