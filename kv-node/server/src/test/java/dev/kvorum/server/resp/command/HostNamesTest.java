package dev.kvorum.server.resp.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNamesTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1 2001:db8::1, 2001:db8::9, 2001:db8::1",
        "2001:db8::1 10.0.0.1, 10.0.0.9, 10.0.0.1",
        "2001:db8::1 10.0.0.1, ::ffff:10.0.0.9, 10.0.0.1",
        "10.0.0.1 10.0.0.2, ::1, 10.0.0.1",
        "2001:db8:0:0:0:0:0:1, 127.0.0.1, 2001:db8::1"
    })
    void clientIsToldAnAddressOfItsFamilyIfThereIsOne(String ofHost, String reached, String told) {
        List<InetAddress> addresses =
                Stream.of(ofHost.split(" ", -1)).map(InetAddress::ofLiteral).toList();
        assertThat(HostNames.reachable(addresses, InetAddress.ofLiteral(reached)))
                .isEqualTo(told);
    }
}
