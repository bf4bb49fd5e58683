package dev.kvorum.e2e;

import dev.kvorum.client.ClientOptions;
import dev.kvorum.client.ClientSecurity;
import dev.kvorum.client.Key;
import dev.kvorum.client.KvorumClient;
import dev.kvorum.client.Value;
import dev.kvorum.testkit.Shell;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/**
 * A client library in cluster mode on the tests' computer, which cannot resolve the names inside Kubernetes. Jedis
 * and redis-py do not retry by themselves; the others do after a closed connection. For one thread at a time.
 *
 * @param scan all keys that begin with a text
 */
record OutsideClient(
        String name,
        BiConsumer<String, String> set,
        UnaryOperator<String> get,
        Function<String, List<String>> scan,
        Runnable stop) {

    private static final int PORT = 6379;

    static OutsideClient jedis(Binding binding, Path ca) throws IOException, GeneralSecurityException {
        var client = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(binding.host(), PORT)))
                .maxAttempts(1)
                .clientConfig(DefaultJedisClientConfig.builder()
                        .user(binding.username())
                        .password(binding.password())
                        .sslOptions(JavaApplication.jedisTrust(ca))
                        .timeoutMillis((int) SecuredCluster.TIMEOUT.toMillis())
                        .build())
                .build();
        return new OutsideClient(
                "jedis",
                client::set,
                client::get,
                prefix -> List.copyOf(client.scanIteration(500, prefix + "*").collect(new ArrayList<>())),
                client::close);
    }

    static OutsideClient lettuce(Binding binding, Path ca) {
        var client = io.lettuce.core.cluster.RedisClusterClient.create(RedisURI.Builder.redis(binding.host(), PORT)
                .withSsl(true)
                .withVerifyPeer(true)
                .withTimeout(SecuredCluster.TIMEOUT)
                .withAuthentication(binding.username(), binding.password())
                .build());
        client.setOptions(ClusterClientOptions.builder()
                .sslOptions(SslOptions.builder().trustManager(ca.toFile()).build())
                .build());
        var commands = client.connect().sync();
        return new OutsideClient(
                "lettuce",
                commands::set,
                commands::get,
                prefix -> ScanIterator.scan(
                                commands, ScanArgs.Builder.matches(prefix + "*").limit(500))
                        .stream()
                        .toList(),
                client::close);
    }

    static OutsideClient redisPy(Binding binding, Path ca, Path programs) throws IOException {
        Process python = Shell.of(programs + "/redis-py-outside", binding.host(), ca.toString())
                .environment(Map.of("PASSWORD", binding.password()))
                .startMerged();
        return new OutsideClient(
                "redis-py",
                (key, value) -> ask(python, "set " + key + " " + value),
                key -> ask(python, "get " + key),
                prefix -> List.of(ask(python, "scan " + prefix).split(" ", -1)),
                python::destroy);
    }

    private static String ask(Process python, String command) {
        try {
            python.outputWriter(StandardCharsets.UTF_8)
                    .append(command)
                    .append('\n')
                    .flush();
            String answer =
                    String.valueOf(python.inputReader(StandardCharsets.UTF_8).readLine());
            if (!answer.startsWith("+")) {
                throw new IOException(answer);
            }
            return answer.substring(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> scan(KvorumClient client, String prefix) {
        var keys = new ArrayList<String>();
        client.plain()
                .scan(prefix + "*", page -> {
                    page.forEach(key -> keys.add(new String(key.bytes(), StandardCharsets.UTF_8)));
                    return Future.succeededFuture();
                })
                .await();
        return keys;
    }

    /** It writes over HTTP, and reads over RESP. */
    static OutsideClient kvorum(Binding binding) {
        Vertx vertx = Vertx.vertx();
        var client = KvorumClient.connect(
                vertx,
                "kvorums://" + binding.host(),
                ClientOptions.defaults().withTimeout(SecuredCluster.TIMEOUT),
                ClientSecurity.none().withTrustedCa(binding.ca()).withPassword(binding.password()));
        return new OutsideClient(
                "kv-client",
                (key, value) ->
                        client.bucket("shop").put(key, Value.text(value)).await(),
                key -> new String(client.plain().get(Key.of(key)).await().orElseThrow(), StandardCharsets.UTF_8),
                prefix -> scan(client, prefix),
                () -> {
                    client.close();
                    vertx.close().await();
                });
    }
}
