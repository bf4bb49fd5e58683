package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.LoadDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Gives a closed cluster {@code spec.external}, and plays the cloud: it runs a TCP proxy to the Service's node ports,
 * and writes the proxy's address into the Service's status. Closing it removes {@code spec.external} again.
 */
final class FromOutside implements AutoCloseable {

    private static final String HOST = "127.36.0.1";

    private static final int LEAST_KEYS = 200;
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final SecuredCluster cluster;
    private final String service;
    private final TcpProxy proxy = new TcpProxy();

    FromOutside(SecuredCluster cluster) {
        this.cluster = cluster;
        this.service = "service/" + cluster.name() + "-external";
    }

    /** Returns the user's credentials with the host that the status names. */
    Binding open() {
        cluster.ground().patchSpec(cluster.name(), "{'external':{}}");
        SecuredCluster.await().until(() -> !read(service, ".spec.type").isEmpty());
        List<String> machines =
                List.of(read("nodes", ".items[*].status.addresses[0].address").split(" ", -1));
        for (int port : List.of(6379, 8080)) {
            String nodePort = read(service, ".spec.ports[?(@.port==" + port + ")].nodePort");
            proxy.forward(HOST, port, machines, Integer.parseInt(nodePort));
        }
        String status = "status: {loadBalancer: {ingress: [{ip: " + HOST + ", ipMode: Proxy}]}}";
        cluster.ground().run("patch", service, "--subresource=status", "--type=merge", "-p", status);
        SecuredCluster.await().untilAsserted(() -> assertThat(published()).isEqualTo(HOST + ":6379"));
        Binding inside = cluster.binding();
        var outside = new Binding(HOST, inside.username(), inside.password(), inside.ca());
        // Each kube-proxy opens the node ports in its own time, and the proxy dials the machines in turn.
        SecuredCluster.await().ignoreExceptions().untilAsserted(() -> {
            for (String _ : machines) {
                outside.logIn(HOST, SecuredCluster.TIMEOUT).close();
            }
        });
        return outside;
    }

    /** All clients write new keys while this happens. Then each must read, and find by a scan, all that it wrote. */
    void loseNothing(List<OutsideClient> clients, Runnable happening) {
        try (LoadDriver driver = LoadDriver.onPlatformThreads()) {
            clients.forEach(client -> driver.start(() -> System.out.println(work(client, driver))));
            happening.run();
        } finally {
            clients.forEach(client -> client.stop().run());
        }
    }

    private String work(OutsideClient client, LoadDriver driver) {
        String prefix = "outside:" + client.name() + ":";
        var keys = new ArrayList<String>();
        var retries = new AtomicInteger();
        while (driver.isRunning() || keys.size() < LEAST_KEYS) {
            String key = prefix + keys.size();
            withOneRetry(retries, () -> client.set().accept(key, "of-" + key));
            keys.add(key);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        keys.forEach(key ->
                withOneRetry(retries, () -> assertThat(client.get().apply(key)).isEqualTo("of-" + key)));
        assertThat(client.scan().apply(prefix).stream().sorted().toList())
                .isEqualTo(keys.stream().sorted().toList());
        return client.name() + " through the proxy: " + keys.size() + " keys, 0 lost, 0 failed, " + retries
                + " retried";
    }

    private static void withOneRetry(AtomicInteger retries, Runnable request) {
        try {
            request.run();
        } catch (RuntimeException first) {
            retries.incrementAndGet();
            request.run();
        }
    }

    private String published() {
        return read("kvc/" + cluster.name(), ".status.endpoints.externalResp");
    }

    private String read(String object, String path) {
        return cluster.ground()
                .read("{" + path + "}", object, "--ignore-not-found")
                .strip();
    }

    @Override
    public void close() {
        proxy.close();
        cluster.ground().patchSpec(cluster.name(), "{'external':null}");
        SecuredCluster.await()
                .untilAsserted(() ->
                        assertThat(read(service, ".spec.type") + published()).isEmpty());
    }
}
