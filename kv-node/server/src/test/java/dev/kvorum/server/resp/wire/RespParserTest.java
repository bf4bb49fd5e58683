package dev.kvorum.server.resp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketTraits;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RespParserTest {

    private static final String BIG = "x".repeat(10_241);
    private static final String LARGE = "$10000\r\n" + "v".repeat(10_000) + "\r\n";

    @Test
    void anArrayOfBulksIsACommand() {
        assertThat(parsed("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$5\r\nv\r\nal\r\n")).containsExactly("[SET, k, v\r\nal]");
    }

    @Test
    void commandsFollowEachOther() {
        assertThat(parsed("*1\r\n$4\r\nPING\r\n*1\r\n$4\r\nQUIT\r\n")).containsExactly("[PING]", "[QUIT]");
    }

    @Test
    void anEmptyArgumentIsAnArgument() {
        assertThat(parsed("*2\r\n$3\r\nGET\r\n$0\r\n\r\n")).containsExactly("[GET, ]");
    }

    @Test
    void emptyArraysAndLinesAreNothing() {
        assertThat(parsed("*0\r\n*-1\r\n*-10\r\n\r\n\n*1\r\n$4\r\nPING\r\n"))
                .containsExactly("[]", "[]", "[]", "[]", "[]", "[PING]");
    }

    @Test
    void aLineWithoutAFrameIsSplitIntoWords() {
        assertThat(parsed("SET  k\tv \r\nGET k\n")).containsExactly("[SET, k, v]", "[GET, k]");
        assertThat(parsed("SET \"a b\\x41\\n\" 'c\\'d\\n'\r\n")).containsExactly("[SET, a bA\n, c'd\\n]");
    }

    @Test
    void anInlineCommandOfTooManyWordsIsRefusedForThat() {
        assertThat(parsed("DEL" + " k".repeat(1_024) + "\r\n"))
                .containsExactly("! Protocol error: an inline command has at most 1024 words");
    }

    @Test
    void openQuotesAreMalformed() {
        assertThat(parsed("SET \"a\r\n")).containsExactly("! Protocol error: unbalanced quotes in request");
        assertThat(parsed("SET \"a\"b\r\n")).containsExactly("! Protocol error: unbalanced quotes in request");
    }

    @Test
    void aCommandBeyondALimitIsSkippedAndTheNextOneIsFound() {
        assertThat(parsed("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$10241\r\n" + BIG + "\r\n*1\r\n$4\r\nPING\r\n"))
                .containsExactly(
                        "? value_too_large argument of 10241 bytes;"
                                + " key and value together have at most 10240 (maxPairBytes)"
                                + BucketTraits.REDIS_REMEDY,
                        "[PING]");
        assertThat(parsed("*1025\r\n" + "$1\r\na\r\n".repeat(1_025) + "*1\r\n$4\r\nPING\r\n"))
                .containsExactly("? bad_request array of 1025 elements; a command has at most 1024", "[PING]");
    }

    @Test
    void theLargestCommandIsTaken() {
        assertThat(parsed("*1024\r\n" + "$1\r\na\r\n".repeat(1_024)))
                .hasSize(1)
                .first()
                .asString()
                .startsWith("[a, a,");
    }

    @Test
    void whatIsNotTheProtocolIsNamed() {
        assertThat(parsed("*x\r\n")).containsExactly("! Protocol error: invalid multibulk length");
        assertThat(parsed("*1048577\r\n")).containsExactly("! Protocol error: invalid multibulk length");
        assertThat(parsed("*99999999999\r\n")).containsExactly("! Protocol error: invalid multibulk length");
        assertThat(parsed("*1\r\n+OK\r\n")).containsExactly("! Protocol error: expected '$', got '+'");
        assertThat(parsed("*1\r\n\u0001")).containsExactly("! Protocol error: expected '$', got '0x1'");
        assertThat(parsed("*1\r\n$-1\r\n")).containsExactly("! Protocol error: invalid bulk length");
        assertThat(parsed("*1\r\n$536870913\r\n")).containsExactly("! Protocol error: invalid bulk length");
        assertThat(parsed("*1\r\n$1\r\nabc")).containsExactly("! Protocol error: argument is not followed by CRLF");
        assertThat(parsed("x".repeat(16_385))).containsExactly("! Protocol error: too big inline request");
    }

    @Test
    void bytesOneByOneMeanTheSame() {
        String all = "*2\r\n$3\r\nGET\r\n$1\r\nk\r\nPING \"a b\"\r\n\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$10241\r\n" + BIG
                + "\r\n*1\r\n$0\r\n\r\n*1025\r\n" + "$1\r\na\r\n".repeat(1_025) + "*1\r\n$4\r\nPING\r\n*1\r\n+";
        assertThat(parsed(all, 1)).isEqualTo(parsed(all));
    }

    @Test
    void bytesInAnyPortionsMeanTheSame() {
        long seed = 1;
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 2_000; round++) {
            String all = conversation(random);
            assertThat(parsed(all, 1 + random.nextInt(20)))
                    .as("seed %d round %d", seed, round)
                    .isEqualTo(parsed(all));
        }
    }

    @Test
    void anArgumentThatIsAnnouncedTooLargeIsRefusedBeforeItArrives() {
        assertThat(parsed("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$419430400\r\n"))
                .containsExactly("? value_too_large argument of 419430400 bytes;"
                        + " key and value together have at most 10240 (maxPairBytes)" + BucketTraits.REDIS_REMEDY);
    }

    @Test
    void aCommandThatCanNeverFitIsRefusedBeforeItsEndAndWithoutAdviceToRetry() {
        ParserFeed feed = new ParserFeed(300_000);
        assertThat(feed.add(ascii("*100\r\n" + LARGE.repeat(21)), 4_096))
                .containsExactly("? value_too_large command does not fit into this node's memory: it may have 200000"
                        + " bytes, counting 160 for each argument; split it into smaller commands");
        assertThat(feed.budget.clients().usedBytes()).isZero();
        assertThat(feed.add(ascii(LARGE.repeat(79) + "PING\r\n"), 4_096)).containsExactly("[PING]");
    }

    @Test
    void aCommandForWhichOthersLeaveNoRoomIsToldFromOneThatCanNeverFit() {
        ParserFeed feed = new ParserFeed(300_000);
        feed.budget.clients().add(200_000);
        assertThat(feed.add(ascii("*15\r\n" + LARGE.repeat(15) + "PING\r\n"), 4_096))
                .containsExactly("no room", "[PING]");
        assertThat(feed.add(ascii("*25\r\n" + LARGE.repeat(25)), 4_096))
                .singleElement()
                .asString()
                .contains("does not fit");
        assertThat(feed.add(ascii("*3\r\n" + LARGE.repeat(3)), 4_096))
                .as("small commands may use the last quarter")
                .singleElement()
                .asString()
                .startsWith("[vvv");
        assertThat(feed.budget.clients().usedBytes()).isEqualTo(200_000);
    }

    @Test
    void largeArgumentsArriveWholeHoweverTheyAreCut() {
        String large = "a" + "\r\n".repeat(70_000) + "z";
        String bulk = "$" + large.length() + "\r\n" + large + "\r\n";
        byte[] commands =
                ascii("*4\r\n$1\r\nA\r\n" + bulk + "$1\r\nb\r\n" + bulk + "*2\r\n" + bulk + "$1\r\nc\r\nPING\r\n");
        for (int portion : new int[] {1, 7, 65_536, Integer.MAX_VALUE}) {
            ParserFeed feed = new ParserFeed(ParserFeed.ROOMY_BYTES, 1 << 20);
            assertThat(feed.add(commands, portion))
                    .containsExactly(
                            List.of("A", large, "b", large).toString(),
                            List.of(large, "c").toString(),
                            "[PING]");
            assertThat(feed.budget.clients().usedBytes()).isZero();
        }
        assertThat(new ParserFeed(ParserFeed.ROOMY_BYTES, 1 << 20).add(ascii("*1\r\n" + bulk.strip() + "??"), 4_096))
                .containsExactly("! Protocol error: argument is not followed by CRLF");
    }

    @Test
    void aLargeArgumentIsChargedBeforeItArrivesAndSkippedWithoutRoom() {
        byte[] head = ascii("*2\r\n$1\r\nA\r\n$200000\r\n");
        byte[] rest = ascii("v".repeat(200_000) + "\r\nPING\r\n");
        ParserFeed feed = new ParserFeed(1_000_000, 1 << 20);
        feed.add(head, 4_096);
        assertThat(feed.budget.clients().usedBytes()).isBetween(600_000L, 601_000L);
        assertThat(feed.add(rest, 4_096)).hasSize(2).doesNotContain("no room");

        feed.budget.clients().add(200_000);
        feed.add(head, 4_096);
        assertThat(feed.add(rest, 4_096)).containsExactly("no room", "[PING]");
        assertThat(feed.budget.clients().usedBytes()).isEqualTo(200_000);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String conversation(SplittableRandom random) {
        StringBuilder all = new StringBuilder();
        for (int commands = random.nextInt(5); commands >= 0; commands--) {
            int words = 1 + random.nextInt(4);
            all.append('*').append(words).append("\r\n");
            for (int word = 0; word < words; word++) {
                int length = random.nextInt(30) == 0 ? 10_240 + random.nextInt(3) : random.nextInt(12);
                all.append('$')
                        .append(length)
                        .append("\r\n")
                        .append("\r".repeat(length))
                        .append("\r\n");
            }
        }
        return all.toString();
    }

    private static List<String> parsed(String text) {
        return parsed(text, Integer.MAX_VALUE);
    }

    private static List<String> parsed(String text, int portion) {
        return new ParserFeed(ParserFeed.ROOMY_BYTES).add(text.getBytes(StandardCharsets.ISO_8859_1), portion);
    }
}
