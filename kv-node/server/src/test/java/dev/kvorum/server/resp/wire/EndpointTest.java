package dev.kvorum.server.resp.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.keys.Policy;
import dev.kvorum.server.config.InvalidConfiguration;
import dev.kvorum.server.door.DoorFixture;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointTest {

    @ParameterizedTest
    @CsvSource({
        "ADVERTISE_HOST, my-nodes-a-0.my-nodes-nodes.shop.svc, 10.1.2.3, my-nodes-kv.shop.svc, 6380",
        "ADVERTISE_HOST, demo-a-0.demo-nodes.shop.svc, 127.0.0.1, 127.0.0.1, 6380",
        "ADVERTISE_HOST, host-7.example.com, 10.1.2.3, 10.1.2.3, 6380",
        "ENDPOINT_ADDRESS, kv.example.com, 127.0.0.1, kv.example.com, 6380",
        "ADVERTISE_HOST, kv.example.com, 2001:db8::7, 2001:db8::7, 6380",
        "ENDPOINT_ADDRESS, [2001:db8::1]:7000, 10.1.2.3, 2001:db8::1, 7000"
    })
    void clientsAreShownAnAddressThatOutlivesAPod(String setting, String value, String local, String host, int port) {
        var config = DoorFixture.config(Map.of("KVORUM_" + setting, value));
        assertThat(Endpoint.of(config, new InetSocketAddress(InetAddress.ofLiteral(local), 6380)))
                .isEqualTo(new Endpoint(host, port));
    }

    @ParameterizedTest
    @CsvSource({
        "kv.example.com, 10.1.2.3, kv.example.com, 6379",
        "KV.example.com, 127.0.0.6, kv.example.com, 6379",
        "alias.example.com, 10.1.2.3, kv.example.com, 6379",
        "'', 10.1.2.3, kv.example.com, 6379",
        "demo-kv, 10.1.2.3, demo-kv.shop.svc, 6380",
        "demo-kv.shop, 10.1.2.3, demo-kv.shop.svc, 6380",
        "demo-kv.shop.svc, 10.1.2.3, demo-kv.shop.svc, 6380",
        "demo-kv.shop.svc.cluster.local, 10.1.2.3, demo-kv.shop.svc, 6380",
        "localhost, 127.0.0.1, 127.0.0.1, 6380"
    })
    void onlyClientsFromOutsideAreShownTheLoadBalancer(String asked, String local, String host, int port) {
        var config = DoorFixture.config(Map.of("KVORUM_ADVERTISE_HOST", "demo-a-0.demo-nodes.shop.svc"));
        var arrival = new InetSocketAddress(InetAddress.ofLiteral(local), 6380);
        assertThat(Endpoint.of(config, arrival, new Policy.External("kv.example.com", 6379), asked))
                .isEqualTo(new Endpoint(host, port));
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://kv", "kv:0", "kv:70000", "a b", "me@kv", "kv/0", ":6380"})
    void anAddressIsAHostAndAPort(String address) {
        assertThatThrownBy(() -> DoorFixture.config(Map.of("KVORUM_ENDPOINT_ADDRESS", address)))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("use host or host:port");
    }

    @Test
    void thePortIsNoOtherDoors() {
        assertThatThrownBy(() -> DoorFixture.config(Map.of("KVORUM_ENDPOINT_PORT", "6379")))
                .hasMessageStartingWith("endpointPort is 6379");
    }
}
