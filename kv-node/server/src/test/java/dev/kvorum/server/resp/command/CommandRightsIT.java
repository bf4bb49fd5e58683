package dev.kvorum.server.resp.command;

import static dev.kvorum.core.access.Access.READ;
import static dev.kvorum.core.access.Access.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.keys.Policy;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.FakeUsers;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.resp.RespDoor;
import dev.kvorum.server.resp.connection.Need;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Sends every command and subcommand of the command table as every kind of principal, to both ports. A command that has
 * no example here fails the test, unless one can be made from its declaration in the home's table.
 */
class CommandRightsIT {

    private static final Map<Need, String> EXAMPLES = new TreeMap<>(Map.of(
            Need.NOTHING, "auth PASSWORD, hello 3 auth shop PASSWORD, quit, reset",
            Need.LOGIN, """
            hello, hello 3, acl whoami, ping, echo x, select 0, readonly, readwrite, client id, client getname,
            client setname x, client setinfo lib-name x, client info, client list, command, command count,
            command docs, command info, command list, info, config get save, time, cluster slots, cluster shards,
            cluster nodes, cluster info, cluster myid, cluster keyslot x, multi, exec, discard, unwatch, kv.level r 1,
            command getkeys get x, config set maxmemory 0, slowlog get, slowlog len, slowlog reset,
            acl users, acl list, acl cat, acl genpass, acl help, client kill id 1, client no-evict on, client getredir,
            client no-touch on, client tracking off, client trackinginfo, command getkeysandflags get x, lastsave,
            config resetstat, latency histogram, latency latest, latency history x, latency reset,
            wait 0 0, waitaof 0 0 0, role, asking, sentinel get-master-addr-by-name x, sentinel master x,
            sentinel masters, sentinel replicas x, sentinel slaves x, sentinel sentinels x, module list, module help,
            client reply on, client unblock 0, client caching yes, unsubscribe, punsubscribe, sunsubscribe""",
            Need.LIST, "scan 0, dbsize, cluster countkeysinslot 1, keys *, randomkey, monitor",
            Need.CLEAR, "flushdb, flushall async",
            Need.READ, """
            get eu:1, mget eu:1 eu:2 eu:3, exists eu:1 eu:2, strlen eu:1, type eu:1, ttl eu:1, pttl eu:1, kv.get eu:1,
            watch eu:1, kv.explain get eu:1""",
            Need.WRITE, """
            set eu:1 1, set eu:1 1 xx, setnx eu:1 1, setex eu:1 9 1, psetex eu:1 9 1, mset eu:1 1 eu:2 1 eu:3 1,
            del eu:1 eu:2, unlink eu:1 eu:2, expire eu:1 9, pexpire eu:1 9, expireat eu:1 9, pexpireat eu:1 9,
            persist eu:1, kv.put eu:1 1, kv.del eu:1, kv.once id set eu:1 1""",
            Need.READ_AND_WRITE, """
            set eu:1 1 get, getset eu:1 1, getdel eu:1, getex eu:1 ex 9, append eu:1 1, incr eu:1, incrby eu:1 1,
            decr eu:1, decrby eu:1 1, kv.put eu:1 1 nx, kv.del eu:1 xx, kv.once id kv.explain incr eu:1"""));
    /** Commands whose words the door itself reads, to find their keys or their timeout. */
    private static final String WITH_SYNTAX = """
            sintercard 2 eu:1 eu:2, zintercard 2 eu:1 eu:2, zunion 2 eu:1 eu:2, zinter 2 eu:1 eu:2, zdiff 2 eu:1 eu:2,
            zunionstore eu:1 1 eu:2, zinterstore eu:1 1 eu:2, zdiffstore eu:1 1 eu:2, lmpop 2 eu:1 eu:2 left,
            blmpop 1 2 eu:1 eu:2 left, zmpop 2 eu:1 eu:2 min, bzmpop 1 2 eu:1 eu:2 min, sort eu:1 store eu:2,
            xread streams eu:1 eu:2 0 0, blmove eu:1 eu:2 left left 1, eval x 2 eu:1 eu:2, eval_ro x 2 eu:1 eu:2,
            evalsha x 2 eu:1 eu:2, evalsha_ro x 2 eu:1 eu:2, fcall x 2 eu:1 eu:2, fcall_ro x 2 eu:1 eu:2,
            georadius eu:1 0 0 1 m store eu:2, georadiusbymember eu:1 a 1 m storedist eu:2,
            xreadgroup group g c streams eu:1 eu:2 > >""";

    /** Commands that name no key, and yet reach into the bucket. */
    private static final String WITHOUT_KEYS = """
            publish c m, spublish c m, subscribe c, psubscribe *, ssubscribe c, pubsub channels, pubsub numsub c,
            pubsub numpat, pubsub shardchannels, pubsub shardnumsub c, script load x, script flush, eval x 0,
            xgroup help, xinfo help, fcall x 0, function load x, function delete x,
            function flush, function list, function kill, pfselftest, object help,
            kv.snapshot begin one x, kv.snapshot await, kv.snapshot page 0, kv.snapshot read 0 type x""";

    private static final String LOGIN = "AUTH PASSWORD\r\n";

    @AutoClose
    private final DoorFixture fixture = new DoorFixture();

    private final Commands commands = new Commands(fixture.tools);
    private final RespDoor door = fixture.respDoor(
            DoorFixture.config(Map.of("KVORUM_SENTINEL_MASTERS", "x")).doors());
    private final List<Integer> ports = List.of(
            fixture.listen(door),
            fixture.on(() -> door.listenAsEndpoint("127.0.0.1", 0, DoorFixture.config(Map.of()))));
    private final List<Integer> touchedBuckets = new CopyOnWriteArrayList<>();

    @BeforeEach
    void watchTheStore() {
        fixture.node.policy(FakeUsers.NO_ANONYMOUS);
        fixture.node.defaultBucket(BucketSettings.named("default").with(new BucketTraits(false, false, 10_240, true)));
        fixture.run(() -> fixture.requests.failWhen(request -> {
            touchedBuckets.add(request.key().bucket());
            return null;
        }));
    }

    @Test
    void everyCommandAndSubcommandHasAnExampleUnderTheNeedThatItDeclares() {
        commands.table().all().stream()
                // A prefix needs what the command behind it needs. KvCommandsIT tests the rights of KV.BUCKET.
                .filter(command -> !command.name().matches("kv.(bucket|once|explain)"))
                .filter(command -> Stream.of(WITHOUT_KEYS.split(",\\s", -1))
                        .noneMatch(line -> (line + ' ').startsWith(command.name() + ' ')))
                .filter(command -> specs().noneMatch(spec -> spec.name().equalsIgnoreCase(command.name())))
                .forEach(command -> {
                    requireExample(command.name(), command.needs().alone());
                    command.needs()
                            .subcommands()
                            .forEach((name, need) -> requireExample(command.name() + ' ' + name, need));
                    assertThat(isOnKeys(command.needs().alone()))
                            .as(command.name())
                            .isEqualTo(command.hasKeys());
                });
    }

    @Test
    void eachRightAllowsItsCommandsAndNoOthers() {
        for (String prefix : List.of("", "eu:")) {
            allows(List.of(right(prefix, READ)), Need.LIST, Need.READ);
            allows(List.of(right(prefix, WRITE)), Need.CLEAR, Need.WRITE);
            allows(List.of(right(prefix, READ, WRITE)), Need.values());
        }
        allows(List.of(right("e", READ), right("eu", WRITE)), Need.values());
        allows(List.of(right("us:", READ, WRITE)), Need.LIST, Need.CLEAR);
        allows(List.of(right("eu:1 ", READ, WRITE)), Need.LIST, Need.CLEAR);
        allows(Rights.on("default").onKeys());
        allows(List.of());
    }

    @Test
    void oneForbiddenKeyAtAnyPositionStopsTheWholeCommand() {
        grant(List.of(right("eu:", READ, WRITE)));
        for (String key : List.of("eu:1", "eu:2", "eu:3")) {
            Stream.of(Need.values())
                    .flatMap(CommandRightsIT::examples)
                    .filter(example -> example.contains(key))
                    .forEach(example -> isRefused(LOGIN + example.replace(key, "us:1"), "+OK\r\n-NOPERM "));
        }
    }

    @Test
    void channelsAndScriptsNeedARightInTheBucket() {
        grant(List.of(right("", READ, WRITE)));
        for (String line : WITHOUT_KEYS.split(",\\s", -1)) {
            isRefused(line, "-NOAUTH ");
            assertThat(replies(LOGIN + "KV.BUCKET default\r\n" + line))
                    .as(line)
                    .allMatch(reply -> reply.lines().toList().get(2).startsWith("-NOPERM "));
        }
    }

    @Test
    void everyCommandOfTheHomeNeedsItsRightsOnEachKey() {
        fixture.node.defaultBucket(BucketSettings.led("default").with(new BucketTraits(true, false, 10_240, true)));
        fixture.node.raiseFeatureLevel();

        List<Right> rights = List.of(
                new Right("default", "eu:", List.of(READ, WRITE)),
                new Right("default", "r:", List.of(READ)),
                new Right("default", "w:", List.of(WRITE)));
        fixture.node.users(FakeUsers.of(FakeUsers.user("shop", new Rights("default", rights, AdminRole.NONE, 0))));
        fixture.run(
                () -> fixture.requests.failWhen(_ -> ClientReply.Failed.notApplied(ErrorCode.BAD_REQUEST, "reached")));
        try (var socket = new RawSocket(ports.getFirst())) {
            socket.send("AUTH " + FakeUsers.password("shop") + "\r\n").readThrough("\r\n");
            specs().forEach(spec -> checkEachKey(spec, socket));
        }
    }

    @Test
    void withoutALoginOnlyALoginWorks() {
        grant(List.of(right("", READ, WRITE)));
        examples(Need.NOTHING).forEach(example -> isServed(example, Need.NOTHING, 1));
        Stream.of(Need.values())
                .skip(1)
                .flatMap(CommandRightsIT::examples)
                .forEach(example -> isRefused(example, "-NOAUTH "));
    }

    @Test
    void withoutRequiredTlsNothingWorks() {
        grant(List.of(right("", READ, WRITE)));
        fixture.node.policy(FakeUsers.NO_PLAIN);
        Stream.of(Need.values())
                .flatMap(CommandRightsIT::examples)
                .forEach(example -> isRefused(example, "-ERR tls_required "));
    }

    @Test
    void anAdmittedAnonymousClientMayDoAllInTheBucketDefault() {
        grant(List.of());
        fixture.node.policy(Policy.OPEN);
        Stream.of(Need.values()).forEach(need -> examples(need).forEach(example -> isServed(example, need, 0)));
    }

    private static Stream<Spec> specs() {
        return Specs.all().stream().filter(spec -> !spec.places().equals(KeyPlaces.NONE));
    }

    private static String example(Spec spec) {
        String name = spec.name().toLowerCase(Locale.ROOT);
        return Stream.of(WITH_SYNTAX.split(",\\s", -1))
                .filter(example -> example.startsWith(name + ' '))
                .findFirst()
                .orElseGet(() -> {
                    String[] words = new String
                            [Math.max(Math.abs(spec.arity()), spec.places().first() + 1)];
                    Arrays.setAll(words, at -> at == 0 ? name : "1");
                    IntStream.of(spec.places().in(Words.of(words))).forEach(at -> words[at] = "eu:" + at);
                    return String.join(" ", words);
                });
    }

    private static void checkEachKey(Spec spec, RawSocket socket) {
        String example = example(spec);
        assertThat(example).contains("eu:");
        reachesHomeIf(true, socket, example);
        Stream.of(example.split(" ", -1)).filter(word -> word.startsWith("eu:")).forEach(key -> {
            reachesHomeIf(spec.use() == Spec.Use.READ, socket, example.replace(key, "r:1"));
            reachesHomeIf(spec.use() == Spec.Use.WRITE, socket, example.replace(key, "w:1"));
        });
    }

    private static void reachesHomeIf(boolean isAllowed, RawSocket socket, String line) {
        assertThat(socket.send(line + "\r\n").readThrough("\r\n"))
                .as(line)
                .containsPattern(isAllowed ? "^-(ERR bad_request reached|NOSCRIPT)" : "^-NOPERM forbidden");
    }

    private void allows(List<Right> rights, Need... met) {
        grant(rights);
        for (Need need : Need.values()) {
            if (need == Need.NOTHING || need == Need.LOGIN || List.of(met).contains(need)) {
                examples(need).forEach(example -> isServed(LOGIN + example, need, 1));
            } else {
                examples(need).forEach(example -> isRefused(LOGIN + example, "+OK\r\n-NOPERM "));
            }
        }
    }

    /** The user is a full administrator too, which must give it nothing here. */
    private void grant(List<Right> rights) {
        fixture.node.users(FakeUsers.of(FakeUsers.user("shop", new Rights("orders", rights, AdminRole.FULL, 0))));
    }

    private void isServed(String lines, Need need, int bucket) {
        String error = "(?m)^-(?!ERR precondition_failed|ERR \\w+ (is not available: |without MULTI)"
                + "|ERR CLIENT CACHING can be called only)";
        assertThat(replies(lines))
                .as(lines)
                .allSatisfy(reply -> assertThat(reply).isNotEmpty().doesNotContainPattern(error));
        assertThat(Set.copyOf(touchedBuckets)).as(lines).isEqualTo(isOnKeys(need) ? Set.of(bucket) : Set.of());
    }

    private void isRefused(String lines, String start) {
        assertThat(replies(lines)).as(lines).allMatch(reply -> reply.startsWith(start));
        assertThat(touchedBuckets).as(lines).isEmpty();
    }

    private List<String> replies(String lines) {
        touchedBuckets.clear();
        return ports.stream()
                .map(port -> {
                    try (var socket = new RawSocket(port)) {
                        return socket.send(lines.replace("PASSWORD", FakeUsers.password("shop")) + "\r\n")
                                .endSending()
                                .readAll();
                    }
                })
                .toList();
    }

    private static void requireExample(String name, Need need) {
        assertThat(examples(need))
                .as("%s needs %s", name, need)
                .anyMatch(example -> (example + ' ').startsWith(name + ' '));
    }

    private static boolean isOnKeys(Need need) {
        return need == Need.READ || need == Need.WRITE || need == Need.READ_AND_WRITE;
    }

    private static Stream<String> examples(Need need) {
        return Stream.of(Objects.requireNonNull(EXAMPLES.get(need)).split(",\\s", -1));
    }

    private static Right right(String prefix, Access... allowed) {
        return new Right("orders", prefix, List.of(allowed));
    }
}
