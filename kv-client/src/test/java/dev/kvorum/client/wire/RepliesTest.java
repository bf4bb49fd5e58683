package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepliesTest {

    @Test
    void repliesMayArriveInPiecesOfAnySize() {
        Buffer all = Buffer.buffer("$4\r\na\r\nb\r\n*2\r\n:-7\r\n*1\r\n$-1\r\n$0\r\n\r\n");
        for (int size = 1; size <= all.length(); size++) {
            RespReader reader = new RespReader();
            List<Object> replies = new ArrayList<>();
            for (int at = 0; at < all.length(); at += size) {
                reader.append(all.getBuffer(at, Math.min(all.length(), at + size)));
                for (Reply reply = reader.next(); reply != null; reply = reader.next()) {
                    replies.add(reply instanceof Reply.Bytes bytes ? bytes.text() : reply);
                }
            }
            Reply inner = new Reply.Many(List.of(new Reply.Nothing()));
            assertThat(replies).containsExactly("a\r\nb", new Reply.Many(List.of(new Reply.Count(-7), inner)), "");
        }
    }

    @Test
    void theLargestValueIsWrittenAndReadInSlices() {
        byte[] value = new byte[64 << 20];
        for (int at = 0; at < value.length; at += 1_001) {
            value[at] = (byte) at;
        }
        RespWriter writer = new RespWriter();
        RespReader reader = new RespReader();
        writer.append(new byte[][] {value, {}});
        while (writer.isWithinCommand()) {
            assertThat(writer.sizeBytes()).isLessThan(1 << 20);
            reader.append(writer.take());
            assertThat(reader.next()).isNull();
            writer.resume();
        }
        reader.append(writer.take());

        List<Reply> words = ((Reply.Many) Objects.requireNonNull(reader.next())).elements();
        assertThat(Arrays.mismatch(((Reply.Bytes) words.getFirst()).bytes(), value))
                .isEqualTo(-1);
        assertThat(((Reply.Bytes) words.getLast()).bytes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 400", "$x", "$99999999999", "$1\r\nab", ":", "*1\r\n*1\r\n*1\r\n*1\r\n*1"})
    void otherBytesAreRefused(String text) {
        RespReader reader = new RespReader();
        reader.append(Buffer.buffer(text + "\r\n"));
        assertThatIllegalArgumentException().isThrownBy(reader::next);
    }

    @ParameterizedTest
    @CsvSource({
        "CLUSTERDOWN quorum_unavailable why, QUORUM_UNAVAILABLE, NOT_APPLIED",
        "NOQUORUM quorum_unavailable why, QUORUM_UNAVAILABLE, UNKNOWN",
        "READONLY storage_full why, STORAGE_FULL, NOT_APPLIED",
        "OOM bucket_full why, BUCKET_FULL, NOT_APPLIED",
        "ERR storage_full why, STORAGE_FULL, UNKNOWN",
        "BUSY overloaded why, OVERLOADED, NOT_APPLIED",
        "TIMEOUT timeout why, TIMEOUT, UNKNOWN",
        "ERR value_too_large why, VALUE_TOO_LARGE, NOT_APPLIED",
        "NOAUTH why, UNAUTHENTICATED, NOT_APPLIED",
        "WRONGPASS why, UNAUTHENTICATED, NOT_APPLIED",
        "NOPERM why, FORBIDDEN, NOT_APPLIED",
        "ERR tls_required why, TLS_REQUIRED, NOT_APPLIED",
        "ERR later_code why, UNEXPECTED, UNKNOWN",
        "ERR, UNEXPECTED, UNKNOWN"
    })
    void anErrorLineTellsTheOutcome(String line, ErrorCode code, Outcome outcome) {
        assertThat(Failures.ofLine(line).code()).isEqualTo(code);
        assertThat(Failures.ofLine(line).outcome()).isEqualTo(outcome);
    }

    @Test
    void everyCodeOfTheNodesIsKnownWithItsTimeToWait() {
        for (var code : dev.kvorum.core.request.ErrorCode.values()) {
            var failed = dev.kvorum.core.request.ClientReply.Failed.unknown(code, "why");
            KvorumException read = Failures.ofLine("ERR " + code.word() + " why");
            assertThat(read.code().name()).isEqualTo(code.name());
            assertThat(read.retryAfterMs()).isEqualTo(failed.retryAfterMs());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "[]", "{}", "null", "{\"code\":null,\"retryAfterMs\":null}"})
    void anErrorPageOfAProxyLeavesTheOutcomeUnknown(String body) {
        assertThat(Failures.ofProblem(502, Buffer.buffer(body)).outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void eventsMayArriveInPiecesOfAnySize() {
        byte[] bytes = ":\n\nevent: reset\nid:\ndata: {}\n\n:\nevent: put\r\ndata: ä:1\r\n\r\nevent: cut\ndata: 1\n"
                .getBytes(UTF_8);
        for (int cut = 0; cut < bytes.length; cut++) {
            EventReader reader = new EventReader();
            List<Event> events = new ArrayList<>(reader.read(Arrays.copyOf(bytes, cut)));
            events.addAll(reader.read(Arrays.copyOfRange(bytes, cut, bytes.length)));
            assertThat(events).containsExactly(new Event("reset", "", "{}"), new Event("put", null, "ä:1"));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> new EventReader().read(new byte[9 << 20]));
    }

    @Test
    void anErrorMayEndWithItsOutcome() {
        assertThat(Failures.ofLine("TIMEOUT timeout late [not_applied]")).hasMessage("timeout (not_applied): late");
        assertThat(Failures.ofLine("TIMEOUT timeout late [unknown]")).hasMessage("timeout (unknown): late");
    }
}
