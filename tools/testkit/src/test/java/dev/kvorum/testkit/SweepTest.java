package dev.kvorum.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sweeps over the keys 0 to 3, in pipelines of two, against connections whose replies are given. */
class SweepTest {

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final List<String> heard = new ArrayList<>();

    @Test
    void onlyRefusedCommandsAreRepeated() {
        sweep(Sweep.Retry.SAME_CONNECTION, "-BUSY;$1;b;+a;$-1;:4;");

        assertThat(heard).containsExactly("1=b", "0=a", "2=null", "3=4");
        assertThat(sent.toString(ISO_8859_1).replace("*1\r\n$1\r\n", "").lines())
                .containsExactly("0", "1", "0", "2", "3");
    }

    @Test
    void unansweredCommandsGoToTheNextConnection() {
        sweep(Sweep.Retry.NEXT_CONNECTION, "+a;$5;cut", "-BUSY;", "+b;+c;+d;");

        assertThat(heard).containsExactly("0=a", "1=b", "2=c", "3=d");
    }

    @Test
    void aBrokenConnectionOrLastingRefusalFailsTheSweep() {
        assertThatThrownBy(() -> sweep(Sweep.Retry.SAME_CONNECTION, "+a;", "+b;+c;+d;"))
                .hasMessageContaining("closed");
        assertThatThrownBy(() -> sweep(Sweep.Retry.SAME_CONNECTION, "-BUSY;".repeat(6) + "+a;+b;+c;+d;"))
                .hasMessageContaining("BUSY");
    }

    private void sweep(Sweep.Retry retry, String... replies) {
        var sweep = new Sweep(
                "test",
                key -> RedisTalk.words("" + key),
                (key, value) -> heard.add(key + "=" + (value == null ? null : new String(value, ISO_8859_1))));
        Sweep.Connector connector = number -> new RedisTalk(new Socket() {
            @Override
            public InputStream getInputStream() {
                return new ByteArrayInputStream(
                        replies[number].replace(";", "\r\n").getBytes(ISO_8859_1));
            }

            @Override
            public OutputStream getOutputStream() {
                return sent;
            }
        });
        sweep.run(
                new Sweep.Shape(1, 2, 2, retry, 3, Duration.ZERO), List.of(connector), List.of(new int[] {0, 1, 2, 3}));
    }
}
