package dev.kvorum.cli.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionTest {

    private final List<String> seen = new ArrayList<>();

    @Test
    void onlyWhatWasOverloadedOrUnansweredIsRepeated() {
        run("+OK|+1|-BUSY overloaded wait|-ERR value_too_large|$5|cu", "-LOADING starting now|", "+OK|+2|+4|");
        assertThat(seen).containsExactly("a 1", "c ERR value_too_large", "b 2", "d 4");
    }

    @Test
    void aHugeReplyIsSkippedAndTheNextIsRead() {
        run("+OK|*2|$" + Words.MAX_REPLY_BYTES + "|~|:1|+2|+3|+4|");
        assertThat(seen).containsExactly("a " + Reply.TOO_LARGE.text(), "b 2", "c 3", "d 4");
    }

    @Test
    void aReadWhoseLongReplyWasLostIsRepeated() {
        run("+OK|-ERR timeout the command has run, but a part is gone|+2|+3|+4|+1|");
        assertThat(seen).containsExactly("b 2", "c 3", "d 4", "a 1");
    }

    @Test
    void aFullDiskOrAWrongPortEndsTheRunAtOnce() {
        assertThatThrownBy(() -> run("+OK|-READONLY storage_full here|")).hasMessageContaining("storage_full");
        assertThatThrownBy(() -> run("HTTP/1.1 400 Bad Request|")).hasMessageContaining("not RESP");
    }

    /** Each script is all that one connection answers before it breaks. A tilde stands for the largest reply. */
    private void run(String... scripts) {
        Iterator<String> next = List.of(scripts).iterator();
        try (Session session = Session.inBucket("shop", () -> answering(next.next()), "", "")) {
            session.run(Stream.of("a", "b", "c", "d")
                    .map(key -> new Session.Call(
                            List.of(Words.of("GET", key)),
                            reply -> seen.add(key + " " + reply.item(0).text())))
                    .toList());
        }
    }

    private static Socket answering(String script) {
        return new Socket() {
            @Override
            public InputStream getInputStream() {
                List<InputStream> pieces = new ArrayList<>();
                byte[] filler = new byte[Words.MAX_REPLY_BYTES / 1_024];
                for (String text : script.replace("|", "\r\n").split("~", -1)) {
                    for (int i = pieces.isEmpty() ? 0 : 1_024; i > 0; i--) {
                        pieces.add(new ByteArrayInputStream(filler));
                    }
                    pieces.add(new ByteArrayInputStream(text.getBytes(UTF_8)));
                }
                return new SequenceInputStream(Collections.enumeration(pieces));
            }

            @Override
            public OutputStream getOutputStream() {
                return OutputStream.nullOutputStream();
            }
        };
    }
}
