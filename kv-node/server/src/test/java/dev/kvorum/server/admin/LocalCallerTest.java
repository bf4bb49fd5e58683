package dev.kvorum.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalCallerTest {

    private final LocalCaller local = new LocalCaller("node-1.example.com");

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, localhost",
        "127.0.9.1, 127.0.9.2",
        "0:0:0:0:0:0:0:1, [::1]",
        "::ffff:127.0.0.1, 0.0.0.0",
        "127.0.0.1, Node-1.example.com"
    })
    void aProgramOnTheSameHostNeedsNoToken(String address, String host) {
        assertThat(local.objection(address, host, MultiMap.caseInsensitiveMultiMap()))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 127.0.0.1, Accept, comes from 192.0.2.1",
        "2001:db8::1, localhost, Accept, comes from 2001:db8::1",
        "127.0.0.1, localhost.example.com, Accept, names another host",
        "127.0.0.1, 192.0.2.1, Accept, names another host",
        "127.0.0.1, localhost, origin, comes from a web page",
        "127.0.0.1, localhost, Sec-Fetch-Site, comes from a web page",
        "127.0.0.1, localhost, Forwarded, has passed a proxy"
    })
    void anyOtherIsToldWhyAndWhatToDo(String address, String host, String header, String cause) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add(header, "any");

        assertThat(local.objection(address, host, headers)).contains(cause, "KVORUM_ADMIN_TOKEN_FILE");
    }
}
