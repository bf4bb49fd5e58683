package dev.kvorum.core.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SentTextsTest {

    private static final int TEXT_BYTES = 1_000;
    private static final int COUNTED_BYTES = TEXT_BYTES + SentTexts.ENTRY_BYTES;

    private final SentTexts sent = new SentTexts(0);
    private final ReceivedTexts received = new ReceivedTexts();

    @Test
    void theLeastRecentlyUsedTextIsForgottenAtBothEnds() {
        sent.resize(2 * COUNTED_BYTES);
        assertThat(new int[] {cross(1), cross(2), cross(1), cross(3), cross(1), cross(2)})
                .containsExactly(1, 1, 0, 1, 0, 1);
        assertThat(received.keptBytes()).isEqualTo(2 * COUNTED_BYTES);
    }

    @Test
    void textsThatNeverRecurStayWithinTheRoomAlsoWhenItShrinks() {
        for (int nodes : new int[] {3, 12, 150}) {
            sent.resize(SentTexts.roomBytes(nodes));
            for (int number = 0; number < 2_000; number++) {
                cross(2_000 * nodes + number);
                assertThat(received.keptBytes()).isLessThanOrEqualTo(Math.min(1 << 20, (4 << 20) / (nodes - 1)));
            }
        }
    }

    @Test
    void shortTextsAndThoseBeyondTheRoomAreNotKept() {
        assertThat(sent.takes(TEXT_BYTES)).isFalse();
        sent.resize(COUNTED_BYTES);
        assertThat(sent.takes(TEXT_BYTES)).isTrue();
        assertThat(sent.takes(TEXT_BYTES + 1)).isFalse();
        assertThat(sent.takes(20)).isFalse();
    }

    @Test
    void aReceiverKeepsNoMoreThanEightLoopsMaySend() {
        byte[] largest = new byte[SentTexts.MAX_ROOM_BYTES - SentTexts.ENTRY_BYTES];
        for (int loop = 0; loop < 8; loop++) {
            assertThat(received.read(writtenBy(loop, largest))).hasSameSizeAs(largest);
        }
        assertThatThrownBy(() -> received.read(writtenBy(8, largest))).isInstanceOf(MalformedException.class);
    }

    @Test
    void aStoredRecordCannotNameATextOfALink() {
        assertThat(new WireWriter().shares(TEXT_BYTES)).isFalse();
        assertThatThrownBy(writtenBy(0, text(1))::getShared).isInstanceOf(MalformedException.class);
    }

    private static WireReader writtenBy(int loop, byte[] text) {
        var texts = new SentTexts(loop);
        texts.resize(Integer.MAX_VALUE);
        return Encoded.reader(out -> texts.write(text, out));
    }

    /** Sends a text, and returns how often its bytes have crossed. */
    private int cross(int number) {
        byte[] bytes = Encoded.bytes(out -> sent.write(text(number), out));
        assertThat(received.read(new WireReader(bytes))).isEqualTo(text(number));
        return bytes.length / TEXT_BYTES;
    }

    private static byte[] text(int number) {
        String tail = Integer.toString(number);
        return (" ".repeat(TEXT_BYTES - tail.length()) + tail).getBytes(UTF_8);
    }
}
