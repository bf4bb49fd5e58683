package dev.kvorum.client.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.wire.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

class HomesTest {

    private static final String ALONE = "a 127.0.0.1:6379@7600 myself,master - 0 0 1 connected 0-16383\n";

    @Test
    void onlyAStandaloneNodeIsWhereItWasAsked() {
        var mapped = new Address("localhost", 32768);
        assertThat(Homes.parse(ALONE).toldBy(mapped))
                .isEqualTo(Homes.parse(ALONE.replace("127.0.0.1:6379", "localhost:32768")));
        assertThat(List.of(ALONE.replace("127.0.0.1", "pod"), ALONE + "b 127.0.0.1:7000@7700 master - 0 0 1 connected"))
                .map(Homes::parse)
                .allSatisfy(homes -> assertThat(homes.toldBy(mapped)).isEqualTo(homes));
    }
}
