package dev.kvorum.benchmarks.clients;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HttpAnswerTest {

    @Test
    void anAnswerIsCompleteWithTheLastByteOfItsBody() {
        String answer = "HTTP/1.1 200 OK\r\nContent-Length: 5\r\nETag: 1\r\n\r\na\r\n\r\n";

        for (int length = 0; length < answer.length(); length++) {
            assertThat(HttpAnswer.parse(answer.substring(0, length))).isEmpty();
        }
        assertThat(HttpAnswer.parse(answer)).contains(new HttpAnswer(200, "a\r\n\r\n"));
    }

    @Test
    void anAnswerWithoutALengthEndsWithItsHead() {
        assertThat(HttpAnswer.parse("HTTP/1.1 204 No Content\r\n\r\n")).contains(new HttpAnswer(204, ""));
    }
}
