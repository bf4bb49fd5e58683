package dev.kvorum.server.resp.command;

import static dev.kvorum.core.access.Access.READ;
import static dev.kvorum.core.access.Access.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.keys.Policy;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.FakeUsers;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.resp.RespDoor;
import dev.kvorum.server.resp.connection.Need;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Sends every command and subcommand of the command table as every kind of principal, to both ports. A command that has
 * no example here fails the test.
 */
class CommandRightsIT {

    private static final Map<Need, String> EXAMPLES = new TreeMap<>(Map.of(
            Need.NOTHING, "auth PASSWORD, hello 3 auth shop PASSWORD, quit, reset",
            Need.LOGIN, """
            hello, hello 3, acl whoami, ping, echo x, select 0, readonly, readwrite, client id, client getname,
            client setname x, client setinfo lib-name x, client info, client list, command, command count,
            command docs, command info, command list, info, config get save, time, cluster slots, cluster shards,
            cluster nodes, cluster info, cluster myid, cluster keyslot x, multi, exec, discard, unwatch, kv.level r 1,
            eval, evalsha, eval_ro, evalsha_ro, script, fcall, fcall_ro, function""",
            Need.LIST, "scan 0, dbsize, cluster countkeysinslot 1, keys *, randomkey",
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
    private static final String LOGIN = "AUTH PASSWORD\r\n";

    private final DoorFixture fixture = new DoorFixture();
    private final Commands commands = new Commands(fixture.node, fixture.vertx);
    private final RespDoor door = new RespDoor(
            fixture.vertx, DoorFixture.doors(), fixture.gated(Map.of()), fixture.node, fixture.metrics.meter("resp"));
    private final List<Integer> ports = List.of(
            fixture.on(() -> door.listen("127.0.0.1", 0)),
            fixture.on(() -> door.listenAsEndpoint("127.0.0.1", 0, DoorFixture.config(Map.of()))));
    private final List<Integer> touchedBuckets = new CopyOnWriteArrayList<>();

    @BeforeEach
    void watchTheStore() {
        fixture.node.policy(FakeUsers.NO_ANONYMOUS);
        fixture.run(() -> fixture.requests.failWhen(request -> {
            touchedBuckets.add(request.key().bucket());
            return null;
        }));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void everyCommandAndSubcommandHasAnExampleUnderTheNeedThatItDeclares() {
        Stream.concat(commands.table().all().stream(), commands.refused().all().stream())
                // A prefix needs what the command behind it needs. KvCommandsIT tests the rights of KV.BUCKET.
                .filter(command -> !command.name().matches("kv.(bucket|once|explain)"))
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
        String error = "(?m)^-(?!ERR precondition_failed|ERR \\w+ (is not available: this release|without MULTI))";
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
