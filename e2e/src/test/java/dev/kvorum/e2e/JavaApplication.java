package dev.kvorum.e2e;

import dev.kvorum.client.ClientOptions;
import dev.kvorum.client.ClientSecurity;
import dev.kvorum.client.Key;
import dev.kvorum.client.KvorumClient;
import dev.kvorum.client.Value;
import dev.kvorum.testkit.TlsClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;
import redis.clients.jedis.UnifiedJedis;

/** Writes and reads with the library that the first argument names. {@link Applications} explains the others. */
record JavaApplication(String library, Path ca, String mode, String port, String user) {

    /** A JVM that has just started on a busy host may need longer than the libraries' defaults. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    public static void main(String[] arguments) throws Exception {
        for (String way : List.of(arguments).subList(2, arguments.length)) {
            String[] parts = way.split(":", -1);
            var application = new JavaApplication(arguments[0], Path.of(arguments[1]), parts[0], parts[1], parts[2]);
            switch (application.library) {
                case "jedis" -> application.jedis();
                case "lettuce" -> application.lettuce();
                case "kv-client" -> application.kvorum();
                default -> throw new IllegalArgumentException(application.library);
            }
        }
    }

    private void jedis() throws IOException, GeneralSecurityException {
        URI uri = URI.create(binding("uri"));
        var login = mode.equals("uri")
                ? DefaultJedisClientConfig.builder(uri)
                : DefaultJedisClientConfig.builder()
                        .user(user.isEmpty() ? null : user)
                        .password(binding("password"));
        var config = login.sslOptions(jedisTrust(ca))
                .timeoutMillis((int) TIMEOUT.toMillis())
                .build();
        var address = mode.equals("uri")
                ? new HostAndPort(uri.getHost(), uri.getPort())
                : new HostAndPort(binding("host"), Integer.parseInt(port));
        try (UnifiedJedis client = mode.equals("cluster")
                ? RedisClusterClient.builder()
                        .nodes(Set.of(address))
                        .clientConfig(config)
                        .build()
                : RedisClient.builder()
                        .hostAndPort(address)
                        .clientConfig(config)
                        .build()) {
            writeAndRead(client::set, client::get);
        }
    }

    /** Jedis reads no PEM. */
    static SslOptions jedisTrust(Path ca) throws IOException, GeneralSecurityException {
        Path store = Files.createTempFile("trust", ".jks");
        try (var out = Files.newOutputStream(store)) {
            TlsClient.trustStore(Files.readString(ca)).store(out, new char[0]);
        }
        return SslOptions.builder()
                .truststore(store.toFile())
                .sslVerifyMode(SslVerifyMode.FULL)
                .build();
    }

    private void lettuce() throws IOException {
        var trust =
                io.lettuce.core.SslOptions.builder().trustManager(ca.toFile()).build();
        var options = ClusterClientOptions.builder().sslOptions(trust).build();
        if (mode.equals("cluster")) {
            try (var client = io.lettuce.core.cluster.RedisClusterClient.create(lettuceUri())) {
                client.setOptions(options);
                var commands = client.connect().sync();
                writeAndRead(commands::set, commands::get);
            }
        } else {
            try (var client = io.lettuce.core.RedisClient.create(lettuceUri())) {
                client.setOptions(options);
                var commands = client.connect().sync();
                writeAndRead(commands::set, commands::get);
            }
        }
    }

    private RedisURI lettuceUri() throws IOException {
        if (mode.equals("uri")) {
            return RedisURI.create(binding("uri"));
        }
        var uri = RedisURI.Builder.redis(binding("host"), Integer.parseInt(port))
                .withSsl(true)
                .withVerifyPeer(true);
        char[] password = binding("password").toCharArray();
        return (user.isEmpty() ? uri.withPassword(password) : uri.withAuthentication(user, password)).build();
    }

    /** Writes to the bucket by its name, and reads it as the user's default one. */
    private void kvorum() throws IOException {
        String uri = "kvorums://" + user + ":" + binding("password") + "@" + binding("host") + ":" + port;
        ClientOptions options = ClientOptions.defaults().withTimeout(TIMEOUT);
        ClientSecurity trust = ClientSecurity.none().withTrustedCa(Files.readString(ca));
        Vertx vertx = Vertx.vertx();
        try (var client = mode.equals("bind")
                ? KvorumClient.bind(vertx, Path.of("/binding"), options, ClientSecurity.none())
                : KvorumClient.connect(vertx, uri, options, trust)) {
            writeAndRead(
                    (key, value) ->
                            client.bucket("shop").put(key, Value.text(value)).await(),
                    key -> new String(client.plain().get(Key.of(key)).await().orElseThrow(), StandardCharsets.UTF_8));
        } finally {
            vertx.close().await();
        }
    }

    private void writeAndRead(BiConsumer<String, String> write, UnaryOperator<String> read) {
        for (String value : Applications.values(List.of(mode + ":" + port + ":" + user))) {
            write.accept(library + ":" + value, value);
            System.out.println(read.apply(library + ":" + value));
        }
    }

    private static String binding(String key) throws IOException {
        return Files.readString(Path.of("/binding", key));
    }
}
