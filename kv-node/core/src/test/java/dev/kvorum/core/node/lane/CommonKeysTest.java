package dev.kvorum.core.node.lane;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.UndeclaredKeys;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommonKeysTest {

    private static final List<String> FIVE = List.of("queue", "counter", "index", "stats", "log");
    private static final BucketSettings SHARDED = BucketSettings.shardedRedis("default");

    private final SplittableRandom random = new SplittableRandom(1);
    private CommonKeys loop = loop(SHARDED, Feature.KNOWN_LEVEL);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 127})
    void aCommonKeyIsFoundWhereverItStands(int place) {
        assertThat(routes(n -> {
                    List<String> names = new ArrayList<>(
                            IntStream.range(0, 127).mapToObj(at -> n + ":" + at).toList());
                    names.add(place, "total");
                    return multi(names);
                }))
                .containsExactly("total");
    }

    @Test
    void aWatchedKeyCountsToo() {
        var watched = List.of(new Watched(key("total"), 0, false, 0));
        assertThat(routes(n -> SampleRequests.of(
                        key("n" + n),
                        new Operation.Program(List.of(step("n" + n)), watched, Operation.Program.OnUnmet.GO_ON),
                        2,
                        2)))
                .containsExactly("total");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void allLoopsChooseTheSameOfSeveralCommonKeys(int count) {
        Set<String> chosen = new TreeSet<>();
        for (int loops = 0; loops < 24; loops++) {
            loop = loop(SHARDED, Feature.KNOWN_LEVEL);
            chosen.addAll(routes(n -> {
                List<String> names = new ArrayList<>(FIVE.subList(0, count));
                names.add("n" + n);
                Collections.shuffle(names, random);
                return multi(names);
            }));
        }
        assertThat(chosen).hasSize(1).isSubsetOf(FIVE);
    }

    @Test
    void eachTransactionGoesToTheCommonKeyThatItUses() {
        assertThat(routes(n -> multi(List.of("n" + n, FIVE.get(n % 5))))).containsExactlyInAnyOrderElementsOf(FIVE);
    }

    @Test
    void theKeyOfAllBeatsTheKeysOfSome() {
        assertThat(routes(n -> multi(List.of(FIVE.get(n % 2), "total")))).containsExactly("total");
    }

    @Test
    void aCommonKeyIsFoundAmongFiftyTimesAsManyOtherTransactions() {
        assertThat(routes(n -> {
                    IntStream.range(0, 50).forEach(at -> loop.route(multi(List.of(n + "a" + at, n + "b" + at))));
                    return multi(List.of("n" + n, "total"));
                }))
                .containsExactly("total");
    }

    @Test
    void aKeyThatIsNoLongerCommonIsForgotten() {
        routes(n -> multi(List.of("n" + n, "old")));
        for (int n = 0; n < 12 * KeyScores.HALF_LIFE; n++) {
            loop.route(multi(List.of("n" + n, "m" + n)));
        }
        assertThat(name(loop.route(multi(List.of("a", "old"))))).isEqualTo("a");
    }

    @Test
    void aLoneConnectionKeepsItsOrderAmongEquallyFrequentKeys() {
        for (int worker = 1; worker <= 10; worker++) {
            ClientRequest request = multi(List.of("total", "worker" + worker)).from(worker);
            loop = loop(SHARDED, Feature.KNOWN_LEVEL);
            assertThat(IntStream.range(0, 50).mapToObj(_ -> name(loop.route(request))))
                    .containsOnly("total");
        }
    }

    @Test
    void aBusyConnectionsOwnKeyLosesAgainstOneThatItShares() {
        for (int n = 0; n < 200; n++) {
            int worker = n % 5 == 0 ? 2 : 1;
            ClientRequest routed =
                    loop.route(multi(List.of("worker" + worker, "total")).from(worker));
            assertThat(n < 20 || name(routed).equals("total")).isTrue();
        }
    }

    @Test
    void nothingIsRoutedWithoutNeedOrBesideOlderNodes() {
        assertThat(routes(n -> multi(List.of("{t}" + n, "{t}total")))).doesNotContain("{t}total");
        loop = loop(BucketSettings.led("default"), Feature.KNOWN_LEVEL);
        assertThat(routes(n -> multi(List.of("n" + n, "total")))).doesNotContain("total");
        loop = loop(SHARDED, Feature.COMMON_KEYS.level() - 1);
        assertThat(routes(n -> multi(List.of("n" + n, "total")))).doesNotContain("total");
    }

    @Test
    void aRoutedRequestHasTheSameReceiptAtItsCoordinator() {
        routes(n -> multi(List.of("n" + n, "total")));
        ClientRequest asked = multi(List.of("a", "total")).withId(RequestId.parse("", new byte[] {1}));
        var out = new WireWriter();
        RequestCodec.write(loop.route(asked).withReplyBytes(9).withTimeoutMs(5), out);
        ClientRequest arrived = RequestCodec.readRequest(new WireReader(out.toBytes()));

        assertThat(name(arrived)).isEqualTo("total");
        assertThat(Programs.receiptKey(arrived)).isEqualTo(Programs.receiptKey(asked));
        assertThat(RequestCodec.fingerprint(arrived)).isEqualTo(RequestCodec.fingerprint(asked));
    }

    @Test
    void aScriptGoesToTheUndeclaredKeyThatMostOfItsCallsUse() {
        teach("move", n -> List.of(key("job" + n), key("monday")));
        assertThat(routes(n -> script("move", "n" + n, Grant.ALL))).containsExactly("monday");
        assertThat(routes(n -> script("other", "n" + n, Grant.ALL))).doesNotContain("monday");

        teach("move", _ -> List.of(key("tuesday")));
        assertThat(routes(n -> script("move", "n" + n, Grant.ALL))).containsExactly("tuesday");

        teach("move", n -> n % 5 == 0 ? List.of(key("tuesday")) : List.of());
        assertThat(routes(n -> script("move", "n" + n, Grant.ALL))).doesNotContain("tuesday");
    }

    @Test
    void aPipelineOverSeveralSlotsDoesNotDrawLoneCallsOutOfTheirSlot() {
        IntFunction<ClientRequest> pipeline = n -> {
            List<Step> steps = Stream.of("{mail}" + n, "{sms}" + n)
                    .map(name ->
                            new Step(key(name), script("add", name, Grant.ALL).operation()))
                    .toList();
            var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
            return SampleRequests.of(steps.getFirst().key(), program, 2, 2);
        };
        var plain = new ClientReply.Answered(Answer.OK, List.of(), 0, Achieved.NOTHING);
        var ran = new ClientReply.Ran(ClientReply.Ran.End.DONE, List.of(plain, plain), Achieved.NOTHING);
        for (int n = 0; n < 30; n++) {
            ClientRequest routed = loop.route(pipeline.apply(n));
            loop.onReply(routed, UndeclaredKeys.addTo(routed, ran, List.of(key("{mail}wait"))));
        }

        assertThat(routes(pipeline)).containsExactly("{mail}wait");
        assertThat(routes(n -> script("add", "{sms}" + n, Grant.ALL))).allMatch(name -> name.startsWith("{sms}"));
    }

    @Test
    void aScriptKeepsItsDatabaseAndItsUsersRights() {
        teach("move", _ -> List.of(key("total").inDatabase(3)));
        routes(n -> script("move", "n" + n, Grant.ALL));
        assertThat(loop.route(script("move", "a", Grant.ALL)).key()).isEqualTo(key("total"));

        List<byte[]> prefixes = List.of("n".getBytes(UTF_8));
        assertThat(routes(n -> script("move", "n" + n, new Grant(prefixes, prefixes))))
                .doesNotContain("total");
    }

    @Test
    void aScriptLeavesAnUnavailableKeyButNotAnOverloadedOne() {
        teach("move", _ -> List.of(key("total")));
        fail(ErrorCode.OVERLOADED);
        assertThat(routes(n -> script("move", "n" + n, Grant.ALL))).containsExactly("total");
        fail(ErrorCode.QUORUM_UNAVAILABLE);
        assertThat(routes(n -> script("move", "n" + n, Grant.ALL))).doesNotContain("total");
    }

    @Test
    void onlyTheLatestScriptsAreRemembered() {
        for (int script = 0; script <= ScriptKeys.MAX_SCRIPTS; script++) {
            teach("s" + script, _ -> List.of(key("total")));
        }
        assertThat(routes(n -> script("s0", "n" + n, Grant.ALL))).doesNotContain("total");
        assertThat(routes(n -> script("s1", "n" + n, Grant.ALL))).containsExactly("total");
    }

    /** The keys to which the requests of 16 connections go, after the first 100. */
    private Set<String> routes(IntFunction<ClientRequest> requests) {
        Set<String> chosen = new TreeSet<>();
        for (int n = 0; n < 300; n++) {
            String name = name(loop.route(requests.apply(n).from(1 + random.nextInt(16))));
            if (n >= 100) {
                chosen.add(name);
            }
        }
        return chosen;
    }

    private void teach(String text, IntFunction<List<Key>> undeclared) {
        for (int n = 0; n < 30; n++) {
            ClientRequest routed = loop.route(script(text, "t" + n, Grant.ALL));
            var plain = new ClientReply.Answered(Answer.OK, List.of(), 0, Achieved.NOTHING);
            loop.onReply(routed, UndeclaredKeys.addTo(routed, plain, undeclared.apply(n)));
        }
    }

    private void fail(ErrorCode code) {
        for (int n = 0; n < 10; n++) {
            loop.onReply(script("move", "a", Grant.ALL), ClientReply.Failed.notApplied(code, ""));
        }
    }

    private static CommonKeys loop(BucketSettings bucket, int level) {
        var id = new NodeId(0, 0, 1);
        var node = new RingNode(id, "n", "z", 1, "h", new Ports(1, 2, 3, 4, 5));
        Ring ring = Ring.at("c", 1, 1, List.of(node), List.of(new ShardEntry(0, 1, List.of(id))));
        var keys = new CommonKeys();
        keys.onRingChanged(new RingChanged(ring, List.of(bucket), List.of(), new TreeSet<>(), Feature.upTo(level)));
        return keys;
    }

    private static ClientRequest multi(List<String> names) {
        List<Step> steps = names.stream().map(CommonKeysTest::step).toList();
        var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        return SampleRequests.of(steps.getFirst().key(), program, 2, 2);
    }

    private static Step step(String name) {
        return new Step(key(name), new Operation.Add(1));
    }

    private static ClientRequest script(String text, String declared, Grant grant) {
        var call = new Operation.Call(Words.of("EVAL", text, "1", declared), List.of(key(declared)), false, grant);
        return SampleRequests.of(key(declared), call, 2, 2);
    }

    private static Key key(String name) {
        return new Key(0, name.getBytes(UTF_8));
    }

    private static String name(ClientRequest request) {
        return new String(request.key().bytes(), UTF_8);
    }
}
