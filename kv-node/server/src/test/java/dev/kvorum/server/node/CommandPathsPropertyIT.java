package dev.kvorum.server.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.command.Edit;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.OlderNodes;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Span;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Subscriptions;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.lua.LuaEngine;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.GatedRequests;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.door.ReplySink;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.door.Spans;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.RedisTalk.Said;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A command leaves the same stored objects, reply and keyspace notifications alone, in {@code MULTI} and from Lua. Each
 * of the three runs goes through the RESP port, and begins with the same objects and the same time. A comparison with
 * Redis cannot show this, because Redis has no content types.
 *
 * <p>The store runs all requests as a leader does. For a quorum bucket, the test therefore covers the translation, the
 * rules and the limits, but not which of several live siblings a write replaces.
 */
class CommandPathsPropertyIT {

    private static final long SEED = Long.getLong("kvorum.seed", 1);
    private static final long START_MS = 1_800_000_000_000L;
    private static final int MAX_PAIR_BYTES = BucketTraits.PAIR_STANDARD_BYTES;
    private static final Pattern LARGE_INTEGER = Pattern.compile("(?<=:)-?\\d{16,}");

    /** A blocking command waits only when it comes alone. The others then do not go to the store as a command. */
    private static final Pattern DIFFERS_ALONE =
            Pattern.compile("B[LRZ].*|PUBLISH|TIME|PFSELFTEST|DBSIZE|KEYS|RANDOMKEY|SCAN|SELECT|WAIT.*");

    /** Any other error must fail only its own command, at {@code EXEC}. */
    private static final Pattern ABORTS_MULTI =
            Pattern.compile("-ERR (wrong number of arguments|bad_request|key_too_large|value_too_large) ");

    /**
     * The commands that do not reach the home as their words. {@code a|b} is one of both, {@code a?} may be left out,
     * {@code a+b} is two words, and {@link #word} draws those in lower case.
     */
    private static final List<String> FORMS = """
            GET|STRLEN|TYPE|TTL|PTTL|PERSIST|GETDEL|INCR|DECR key
            MGET|EXISTS|TOUCH|DEL|UNLINK key key? key?
            SET key value NX|XX|NX+XX? GET? KEEPTTL|EX+span|PX+span|EXAT+sec|PXAT+ms|EX|bogus?
            SETNX|GETSET|APPEND key value
            SETEX|PSETEX key span value
            MSET key value key+value? key+value|key+value|key+value|b?
            INCRBY|DECRBY key amount
            GETEX key PERSIST|EX+span|PX+span|EXAT+sec|PXAT+ms|PERSIST+1|bogus?
            EXPIRE|PEXPIRE key span NX|XX|GT|LT|XX+GT|NX+LT|bogus?
            EXPIREAT key sec NX|XX|GT|LT?
            PEXPIREAT key ms NX|XX|GT|LT?
            PING|ECHO value
            """.lines().toList();

    private final DoorFixture fixture = new DoorFixture();
    private final SplittableRandom luck = new SplittableRandom(SEED);
    private final Store store = new Store();
    private final RedisTalk talk;
    private final int httpPort;

    /** The first example of each kind of difference. */
    private final Map<String, String> differences = new TreeMap<>();

    private record Outcome(String reply, Map<String, String> changes, List<String> events) {}

    CommandPathsPropertyIT() throws IOException {
        DoorSettings settings = DoorFixture.doors();
        var gated = new GatedRequests(settings.now().gate(), store);
        talk = new RedisTalk(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), fixture.listen(fixture.respDoor(settings, gated))));
        httpPort = fixture.listen(fixture.httpDoor(settings, store));
    }

    @BeforeAll
    static void loadLua() {
        LuaEngine.warmUp();
    }

    @AfterEach
    void close() throws IOException {
        talk.close();
        fixture.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "quorum", "crossSlot"})
    void plainCommandsDoTheSameOnEveryPath(String mode) throws IOException {
        use(mode);
        List<Map.Entry<String, KvObject>> states = List.copyOf(priorStates().entrySet());
        for (String form : FORMS) {
            for (int left = 40 * form.split("[| ]", -1).length; left > 0; left--) {
                var ofA = states.get(luck.nextInt(states.size()));
                var ofB = states.get(luck.nextInt(states.size()));
                store.reset(Map.of(store.key("a"), ofA.getValue(), store.key("b"), ofB.getValue()), store.hlc);
                compare(drawn(form), "a is " + ofA.getKey() + ", b is " + ofB.getKey());
            }
        }
        assertNoDifferences();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "crossSlot"})
    void commandsOfAllFamiliesDoTheSameOnEveryPath(String mode) throws IOException {
        use(mode);
        FamilyCommands commands = new FamilyCommands((int) SEED, 100);
        talk.ask(commands.filling());
        var missing = new TreeSet<String>();
        Specs.all().stream()
                .filter(spec -> spec.group() != Spec.Group.SCRIPTING
                        && !DIFFERS_ALONE.matcher(spec.name()).matches())
                .forEach(spec -> missing.add(spec.name()));
        for (int turn = 0; turn < 1_000 || (turn < 10_000 && !missing.isEmpty()); turn++) {
            List<String> command = switch (turn % 100) {
                case 0 -> List.of("XINFO", "STREAM", commands.keys("stream").getFirst());
                case 1 -> List.of("MOVE", commands.keys("hash").getFirst(), "1");
                default -> turn % 5 == 0 ? commands.nextNewer() : commands.next();
            };
            if (!DIFFERS_ALONE.matcher(command.getFirst()).matches()) {
                compare(command, "turn " + turn);
                missing.remove(command.getFirst());
            }
        }
        assertThat(missing).as("commands that were never drawn").isEmpty();
        assertNoDifferences();
    }

    @Test
    void everyCommandThatTheServerTranslatesHasAForm() throws IOException {
        use("leader");
        List<String> translated = new ArrayList<>();
        for (Spec spec : Specs.all()) {
            // XREAD needs this word to find its keys. For other commands it is a key, or a wrong argument.
            List<String> command = new ArrayList<>(Collections.nCopies(Math.abs(spec.arity()), "STREAMS"));
            command.set(0, spec.name());
            if (spec.name().equals("XREADGROUP")) {
                command.set(1, "GROUP");
            }
            store.reset(Map.of(), store.hlc);
            talk.ask(List.of(List.of("MULTI"), command, List.of("EXEC")));
            if (!store.hasSeenCall) {
                talk.ask(List.of(command));
            }
            if (!store.hasSeenCall && spec.group() != Spec.Group.SCRIPTING) {
                translated.add(spec.name());
            }
        }
        Stream<String> drawn = FORMS.stream().flatMap(form -> Stream.of(form.split(" ", -1)[0].split("[|]", -1)));
        // The reply to TIME depends on the clock that is asked, and WAIT and SELECT concern the connection.
        assertThat(translated)
                .hasSameElementsAs(Stream.concat(drawn, Stream.of("WAIT", "WAITAOF", "SELECT", "TIME"))
                        .toList());
    }

    private void use(String mode) {
        boolean isLed = !mode.equals("quorum");
        CrossSlot crossSlot = mode.equals("crossSlot") ? CrossSlot.ORDER_BY_CONNECTION : CrossSlot.OFF;
        store.bucket = (isLed ? BucketSettings.led("default") : BucketSettings.named("default"))
                .with(new BucketTraits(mode.equals("leader"), false, MAX_PAIR_BYTES, true).with(crossSlot));
        fixture.node.defaultBucket(store.bucket);
        fixture.node.raiseFeatureLevel();
    }

    private Map<String, KvObject> priorStates() throws IOException {
        String json = "Content-Type: application/json";
        String text = "Content-Type: text/plain";
        Map<String, KvObject> states = new TreeMap<>();
        states.put("missing", KvObject.ABSENT);
        states.put("a JSON counter", put("41", json));
        states.put("a JSON counter with a TTL", put("41", json, "Kvorum-TTL: 100s"));
        states.put("a JSON document", put("{\"a\":1}", json));
        states.put("a text counter", put("7", text));
        states.put("a text with a TTL", put("abc", text, "Kvorum-TTL: 1500ms"));
        states.put("an expired text", put("5", text, "Kvorum-TTL: 1ms"));
        states.put("a JSON list with a TTL", put("[\"x\"]", "Kvorum-Kind: list", "Kvorum-TTL: 100s"));
        states.put("the largest counter", written("SET a " + Long.MAX_VALUE));
        states.put("the smallest counter", written("SET a " + Long.MIN_VALUE + " EX 5000"));
        states.put("a padded number", written("SET a 007"));
        states.put("the largest value", written("SET a " + "v".repeat(MAX_PAIR_BYTES - 1)));
        states.put("a hash", written("HSET a f v"));
        states.put("a set", written("SADD a m"));
        states.put("a sorted set", written("ZADD a 1 m"));
        states.put("a stream", written("XADD a 1 f v"));
        KvObject deleted = written("DEL a");
        states.put("deleted", deleted);
        if (!store.bucket.isLed()) {
            Sibling older = Objects.requireNonNull(written("SET a 3").latest());
            Sibling concurrent = Edit.copy(older).sibling(new Dot(7, 1), Hlc.plus(0, START_MS - 1));
            states.put("deleted beside an older sibling", deleted.merge(KvObject.ABSENT.overwriteAll(concurrent)));
        }
        store.reset(Map.of(), Hlc.plus(store.hlc, 10));
        return states;
    }

    private KvObject put(String body, String... headers) {
        store.reset(Map.of(), store.hlc);
        try (RawSocket socket = new RawSocket(httpPort)) {
            socket.send("PUT /v1/buckets/default/keys/a HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length()
                    + "\r\n" + String.join("\r\n", headers) + "\r\n\r\n" + body);
            assertThat(socket.readThrough("\r\n")).startsWith("HTTP/1.1 20");
        }
        return Objects.requireNonNull(store.objects().get(store.key("a")));
    }

    private KvObject written(String command) throws IOException {
        store.reset(Map.of(), store.hlc);
        talk.ask(List.of(List.of(command.split(" ", -1))));
        return Objects.requireNonNull(store.objects().get(store.key("a")));
    }

    private List<String> drawn(String form) {
        List<String> words = new ArrayList<>();
        for (String part : form.split(" ", -1)) {
            if (!part.endsWith("?") || luck.nextBoolean()) {
                Stream.of(one(part.replace("?", "").split("[|]", -1)).split("[+]", -1))
                        .forEach(name -> words.add(word(name)));
            }
        }
        return luck.nextInt(50) == 0 ? words.subList(0, 1) : words;
    }

    /** In a quorum bucket, a transaction or script has only one key. */
    private String word(String name) {
        String max = Long.toString(Long.MAX_VALUE);
        return switch (name) {
            case "key" ->
                luck.nextInt(40) == 0
                        ? one(store.bucket.isLed() ? "" : "a", "k".repeat(Key.MAX_BYTES + 1))
                        : one("a", word("b"));
            case "b" -> store.bucket.isLed() ? "b" : "a";
            case "value" -> luck.nextInt(20) == 0 ? "v".repeat(MAX_PAIR_BYTES) : one("", "1", "x\r\n\u00FF");
            case "amount" -> one("1", "-5", "0", max, Long.toString(Long.MIN_VALUE), "1.5", "01", "-0", "");
            case "span" -> one("1", "50", "100", "200000", "0", "-1", max, "x");
            case "sec" -> one("1", "1800000000", "1800000100", "1900000000", "0", "-1", max, "x");
            case "ms" -> one("1", "1800000000010", "1800000000011", "1800000100000", "0", max, "x");
            case "bogus" -> one("SOON", "o".repeat(200));
            default -> name;
        };
    }

    private String one(String... choices) {
        return choices[luck.nextInt(choices.length)];
    }

    private void compare(List<String> command, String state) throws IOException {
        Map<Key, KvObject> before = store.objects();
        long hlc = store.hlc;
        List<String> script = new ArrayList<>(List.of("EVAL", "return redis.pcall(unpack(ARGV))", "1", "a"));
        script.addAll(command);
        Outcome inLua = run(List.of(script), before, hlc);
        Outcome inMulti = run(List.of(List.of("MULTI"), command, List.of("EXEC")), before, hlc);
        Outcome alone = run(List.of(command), before, hlc);
        Map<String, Function<Outcome, Object>> aspects =
                Map.of("reply", Outcome::reply, "stored", Outcome::changes, "events", Outcome::events);
        Map.of("from Lua", inLua, "in MULTI", inMulti)
                .forEach((path, other) -> aspects.forEach((aspect, of) -> {
                    if (!of.apply(alone).equals(of.apply(other))) {
                        differences.putIfAbsent(
                                "%s %s: %s, like %.12s".formatted(command.getFirst(), path, aspect, kindOf(alone)),
                                "%.60s (%s): %.150s, but alone %.150s"
                                        .formatted(command, state, of.apply(other), of.apply(alone)));
                    }
                }));
    }

    private static String kindOf(Outcome outcome) {
        return outcome.reply.startsWith("-") ? outcome.reply : "a success";
    }

    private Outcome run(List<List<String>> commands, Map<Key, KvObject> before, long hlc) throws IOException {
        store.reset(before, hlc);
        List<Said> replies = talk.askParsed(commands);
        Said reply = replies.getLast();
        if (replies.size() > 1 && !reply.elements().isEmpty()) {
            reply = reply.elements().getFirst();
        } else if (replies.size() > 1
                && ABORTS_MULTI.matcher(replies.get(1).head()).lookingAt()) {
            reply = replies.get(1);
        }
        Map<String, String> changes = new TreeMap<>();
        store.objects().forEach((key, after) -> {
            KvObject former = before.getOrDefault(key, KvObject.ABSENT);
            if (!after.equals(former) && !shown(after).equals(shown(former))) {
                changes.put(new String(key.bytes(), ISO_8859_1), shown(after));
            }
        });
        return new Outcome(comparable(reply.toString()), changes, store.events());
    }

    /** As in Redis, Lua has one kind of null, holds integers in doubles, and has its own words for a wrong arity. */
    private static String comparable(String reply) {
        return LARGE_INTEGER
                .matcher(reply.replace("*-1", "$-1").replaceFirst("^-ERR [Ww]rong number of arg.*", "-ERR arity"))
                .replaceAll(number -> Double.toString(Double.parseDouble(number.group())));
    }

    private String shown(KvObject object) {
        return object.live(Hlc.millis(store.hlc)).stream()
                .map(value -> value.kind() + " " + value.contentType() + " until " + value.expiresAtMs() + " "
                        + new String(value.value(), ISO_8859_1))
                .toList()
                .toString();
    }

    private void assertNoDifferences() {
        var lines = new TreeSet<String>();
        differences.forEach((kind, example) -> lines.add(kind + ": " + example.replaceAll("[^ -~]", "?")));
        assertThat(String.join("\n", lines)).as("-Dkvorum.seed=" + SEED).isEmpty();
    }

    /** Runs requests as a leader does, on objects in memory and with a clock that only the test moves. */
    private final class Store implements Requests, Host, Audience {

        volatile BucketSettings bucket = BucketSettings.named("default");
        volatile long hlc = Hlc.plus(0, START_MS);
        volatile boolean hasSeenCall;

        private final LuaEngine engine = new LuaEngine();
        private final Map<Key, KvObject> objects = new HashMap<>();
        private final List<String> events = new ArrayList<>();

        Key key(String name) {
            return new Key(bucket.keyNumber(0), name.getBytes(ISO_8859_1));
        }

        synchronized void reset(Map<Key, KvObject> state, long time) {
            objects.clear();
            objects.putAll(state);
            events.clear();
            hlc = time;
            hasSeenCall = false;
        }

        synchronized Map<Key, KvObject> objects() {
            return new HashMap<>(objects);
        }

        synchronized List<String> events() {
            return List.copyOf(events);
        }

        @Override
        public synchronized void submit(ClientRequest request, ReplySink sink) {
            long revision = hlc + 1;
            Span span = bucket.crossSlot() ? Spans.at(revision) : null;
            var done = (Programs.Done) Programs.run(
                    request,
                    key -> objects.getOrDefault(key, KvObject.ABSENT),
                    new Programs.Times(revision, Hlc.millis(revision), 0, 0, Long.MAX_VALUE, span),
                    this,
                    new Effort((_, _) -> true));
            hlc = revision;
            hasSeenCall = OlderNodes.hasCall(request.operation());
            objects.putAll(done.changed());
            onAcknowledged(request, done.reply(), null);
            sink.reply(done.reply());
        }

        @Override
        public BucketSettings settings(Key key) {
            return bucket;
        }

        @Override
        public Scripts scripts(int number) {
            return new Scripts(engine, fixture.node.scripts().texts(number), () -> false);
        }

        @Override
        public long receivers(int number, byte[] channel) {
            return 0;
        }

        @Override
        public Subscriptions subscriptions(int number) {
            return Subscriptions.NONE;
        }

        @Override
        public int maxSparseBytes(int number) {
            return Host.super.maxSparseBytes(number);
        }

        @Override
        public long patternSteps(int number) {
            return 0;
        }

        @Override
        public boolean wantsEvents() {
            return true;
        }

        @Override
        public boolean wantsExpiries(int number) {
            return false;
        }

        @Override
        public void hear(int number, List<Notice> notices, Notice.@Nullable Cause cause) {
            for (Notice notice : notices) {
                if (notice instanceof Notice.Event(char group, String name, Key key)) {
                    events.add(group + " " + name + " " + new String(key.bytes(), ISO_8859_1));
                }
            }
        }
    }
}
