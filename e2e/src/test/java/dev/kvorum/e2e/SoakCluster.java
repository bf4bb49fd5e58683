package dev.kvorum.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.client.ClientOptions;
import dev.kvorum.client.ClientSecurity;
import dev.kvorum.client.KvorumClient;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.ground.StandInGround;
import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.e2e.soak.CachingReader;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.RedisTalk.Said;
import dev.kvorum.testkit.SlowLinks;
import dev.kvorum.testkit.SlowSyncs;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheConnection;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A cluster of {@code soak.yaml} on the stand-in, with its users. Each zone's first node has a {@link LoopVolume}. */
final class SoakCluster implements AutoCloseable {

    static final List<String> ZONES = List.of("zone-a", "zone-b", "zone-c");
    static final Duration LIMIT = Duration.ofMinutes(8);

    /** Far longer than a fault lasts. A request that waits so long has a hung connection. */
    private static final Duration HUNG = Duration.ofSeconds(45);

    private final StandInGround ground;
    private final String name;
    private final SortedMap<String, LoopVolume> volumes = new TreeMap<>();
    private final SlowSyncs syncs = new SlowSyncs();
    private final Crashes crashes;
    private final Vertx vertx;
    private final AdminClient admin;
    private final Binding app;
    private final Binding jobs;
    private final Binding shop;
    private volatile List<Node> nodes;

    /** @param more further fields of the KVCluster's spec, in one line of YAML */
    SoakCluster(StandInGround ground, String name, String more) throws IOException {
        this.ground = ground;
        this.name = name;
        this.crashes = new Crashes(ground, name);
        ZONES.forEach(zone -> ground.run("cordon", zone));
        ground.apply(Files.readString(ground.home().resolve("e2e/src/test/resources/soak.yaml"))
                .replace("$NAME", name)
                .replace("$MORE", more)
                .replace("$LIBRARIES", LoopbackFilter.buildLibrary(ground.home()) + ":" + syncs.library()));
        for (String zone : ZONES) {
            volumes.put(firstNodeOf(zone), new LoopVolume(directoryOf("data-" + firstNodeOf(zone))));
            ground.run("uncordon", zone);
        }
        await(name + " is ready", () -> field(".status.phase").equals("Ready"));
        app = user("app");
        jobs = user("jobs");
        shop = user("shop");
        admin = AdminClient.overTls(ground, name);
        nodes = ground.running(name);
        if (!Files.readString(Path.of("/proc", nodes.getFirst().process(), "maps"))
                .contains("libjemalloc")) {
            throw new IllegalStateException("install jemalloc, without which memory grows otherwise than in the image");
        }
        // The client finds the nodes in the stand-in's hosts file. A name that has left it is asked of nobody.
        vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions()
                        .setHostsPath(hostsFile().toString())
                        .setHostsRefreshPeriod(1_000)
                        .setQueryTimeout(100)
                        .addServer("127.0.0.1:9")));
    }

    StandInGround ground() {
        return ground;
    }

    Crashes crashes() {
        return crashes;
    }

    String name() {
        return name;
    }

    String firstNodeOf(String zone) {
        return name + "-" + zone + "-0";
    }

    /** The nodes that no resize removes. */
    List<String> firstNodes() {
        return ZONES.stream().map(this::firstNodeOf).toList();
    }

    Path hostsFile() {
        return ground.home().resolve(".kvorum/hosts");
    }

    SlowSyncs syncs() {
        return syncs;
    }

    /** The links between all nodes, also future ones, whose addresses have the same first half. */
    SlowLinks slowLinks() throws IOException {
        return new SlowLinks(nodes.getFirst().address().replaceFirst("\\d+\\.\\d+$", "0.0/16"), 7600, 7601);
    }

    /** The node that leads the single-shard Redis, which is the last on the path of a read. */
    Node redisLeader() {
        return Awaitility.await("the single-shard Redis has a leader")
                .atMost(LIMIT)
                .ignoreException(RoamingClient.Unavailable.class)
                .until(this::findRedisLeader, Optional::isPresent)
                .orElseThrow();
    }

    private Optional<Node> findRedisLeader() {
        try (RoamingClient client = client("single")) {
            List<Said> reply = client.call("KV.EXPLAIN", "GET", "absent").elements();
            if (!RoamingClient.isNull(reply.getFirst())
                    || reply.getLast().elements().isEmpty()) {
                return Optional.empty();
            }
            String leader = RoamingClient.text(
                    reply.getLast().elements().get(1).elements().getLast());
            return findNodes().stream()
                    .filter(node -> node.name().equals(leader))
                    .findFirst();
        }
    }

    /** The node that is never restarted, so that leaks show. */
    String survivor() {
        return firstNodeOf(ZONES.getFirst());
    }

    SortedMap<String, LoopVolume> volumes() {
        return volumes;
    }

    /** The nodes whose processes run now, ready or not. */
    List<Node> findNodes() {
        List<Node> found = ground.running(name);
        nodes = found.isEmpty() ? nodes : found;
        return found;
    }

    /** The id of the oldest backup in the store. Ids begin with their time. */
    String oldestBackup(S3Server store) {
        return subdirectories(store.objects().resolve(name).toFile())
                .flatMap(SoakCluster::subdirectories)
                .filter(backup -> new File(backup, "manifest.json").exists())
                .map(File::getName)
                .sorted()
                .findFirst()
                .orElseThrow();
    }

    /** The name of the change log's oldest file in the store. Names begin with their manifest's number. */
    String oldestLogFile(S3Server store) {
        return subdirectories(store.objects().resolve(name).toFile())
                .flatMap(cluster -> subdirectories(new File(cluster, "log")))
                .flatMap(group -> entries(new File(group, "files")))
                .map(File::getName)
                .sorted()
                .findFirst()
                .orElseThrow();
    }

    private static Stream<File> subdirectories(File directory) {
        return entries(directory).filter(File::isDirectory);
    }

    /** The server removes a directory with its last object, also during a listing. */
    private static Stream<File> entries(File directory) {
        return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of);
    }

    /** What the node says of the change log. It is empty if the node does not answer. */
    JsonNode changeLog(Node node) {
        return admin.look(node, "/admin/v1/node").path("changeLog");
    }

    boolean isReady(Node node) {
        return admin.look(node, "/health/ready").path("status").asText().equals("ok");
    }

    /** A node that was slow several times keeps a ready cluster degraded for up to ten minutes, which is no failure. */
    boolean isSettled() {
        return field(".status.phase").equals("Ready")
                || (field(".status.conditions[?(@.type==\"Degraded\")].reason").equals("NodeSlow")
                        && field(".status.conditions[?(@.type==\"Ready\")].status")
                                .equals("True"));
    }

    void resize(int replicas) {
        ground.patchSpec(name, "{'replicas':" + replicas + "}");
    }

    void limitMoves(String bytesPerSecond) {
        ground.patchSpec(name, "{'rebalance':{'bytesPerSecondPerNode':'" + bytesPerSecond + "'}}");
    }

    String field(String path) {
        return ground.run("get", "kvc/" + name, "-o", "jsonpath={" + path + "}");
    }

    /** A client on the single endpoint, which connects to any node, whether that is healthy or not. */
    RoamingClient client(String bucket) {
        return client(bucket, this::anyNode);
    }

    private Node anyNode() {
        List<Node> all = nodes;
        return all.get(ThreadLocalRandom.current().nextInt(all.size()));
    }

    /** A client that stays with one node, whose address outlasts restarts. */
    RoamingClient clientOf(Node node, String bucket) {
        return client(bucket, () -> node);
    }

    /** Whether a write to a leader bucket through this node is answered. */
    boolean serves(Node node) {
        try (RoamingClient client = clientOf(node, "locks")) {
            client.call("SET", "through:" + node.name(), "served");
            return true;
        } catch (RoamingClient.Unavailable failure) {
            return false;
        }
    }

    private RoamingClient client(String bucket, Supplier<Node> node) {
        return new RoamingClient(() -> new RedisTalk(connect(node.get(), bucket))).withFullDisks();
    }

    /** A connection that has authenticated, and has chosen the bucket. */
    Socket connect(Node node, String bucket) throws IOException {
        Binding user = userOf(bucket);
        Socket socket = user.secure(RedisTalk.connect(node.address(), RoamingClient.PORT, HUNG));
        new RedisTalk(socket).prepare("AUTH", user.username(), user.password()).prepare("KV.BUCKET", bucket);
        return socket;
    }

    /** A connection of Jedis to any node, for a Redis bucket that is a user's default. */
    Connection cachingConnection(String bucket, Cache cache) {
        Binding user = userOf(bucket);
        JedisSocketFactory sockets = () -> {
            try {
                return user.secure(RedisTalk.connect(anyNode().address(), RoamingClient.PORT, CachingReader.TIMEOUT));
            } catch (IOException failed) {
                throw new JedisConnectionException(failed);
            }
        };
        var config = DefaultJedisClientConfig.builder()
                .protocol(RedisProtocol.RESP3)
                .timeoutMillis((int) CachingReader.TIMEOUT.toMillis())
                .user(user.username())
                .password(user.password());
        return new CacheConnection(sockets, config.build(), cache);
    }

    private Binding userOf(String bucket) {
        return bucket.startsWith("redis") ? shop : bucket.equals("single") ? jobs : app;
    }

    KvorumClient javaClient() {
        String uri = ZONES.stream()
                .map(zone -> firstNodeOf(zone) + "." + name + "-nodes.default.svc")
                .collect(Collectors.joining(",", "kvorums://", ""));
        return KvorumClient.connect(
                vertx,
                uri,
                ClientOptions.defaults(),
                ClientSecurity.none().withTrustedCa(app.ca()).withPassword(app.username(), app.password()));
    }

    static void await(String what, BooleanSupplier condition) {
        Pause.until(what, LIMIT, Duration.ofSeconds(1), condition);
    }

    private Path directoryOf(String claim) {
        await(
                claim + " is bound",
                () -> ground.kubectl("get", "pvc/" + claim, "-o", "jsonpath={.status.phase}")
                        .out()
                        .equals("Bound"));
        String volume = ground.get("pvc/" + claim).at("/spec/volumeName").asText();
        return Path.of(ground.get("pv/" + volume).at("/spec/hostPath/path").asText());
    }

    private Binding user(String user) {
        ground.run("wait", "--for=condition=Ready", "kvuser/" + name + "-" + user, "--timeout=2m");
        return new SecuredCluster(ground, name).binding(name + "-" + user);
    }

    /** Leaves the backups. */
    @Override
    public void close() {
        vertx.close().await();
        admin.close();
        String user = "kvuser/" + name;
        ground.run("delete", "kvc/" + name, user + "-app", user + "-jobs", user + "-shop", "--wait=false");
        await("the nodes have stopped", () -> findNodes().isEmpty());
        volumes.values().forEach(LoopVolume::close);
        syncs.close();
    }
}
