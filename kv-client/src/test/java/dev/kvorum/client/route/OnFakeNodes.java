package dev.kvorum.client.route;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import dev.kvorum.client.wire.Address;
import dev.kvorum.client.wire.Exchange;
import dev.kvorum.client.wire.Network;
import dev.kvorum.client.wire.Reply;
import dev.kvorum.client.wire.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Two fake nodes, and a clock that the test moves. */
abstract class OnFakeNodes implements Network {

    static final Address A = new Address("a", 1);
    static final Address B = new Address("b", 1);
    static final int SLOT_OF_B = 9_000;
    static final int TIMEOUT_MS = 5_000;
    static final String WITH_IDS = "ok kvorum_commands:1 kvorum_idempotency:1";
    static final Request READ = Request.Resp.of(Request.Purpose.READ, "GET", "k");
    static final Request WRITE = Request.Resp.of(Request.Purpose.WRITE, "INCR", "k");

    final KvorumException lost = KvorumException.unknown(ErrorCode.CONNECTION_LOST, "reset");
    final KvorumException busy = new KvorumException(ErrorCode.OVERLOADED, Outcome.NOT_APPLIED, "", 200);
    final KvorumException refused = KvorumException.notApplied(ErrorCode.UNAUTHENTICATED, "");
    final KvorumException tooOld = KvorumException.notApplied(ErrorCode.NODES_TOO_OLD, "");

    final Queue<Attempt> probes = new ArrayDeque<>();
    final Queue<Attempt> attempts = new ArrayDeque<>();
    final Map<Address, String> states = new HashMap<>(Map.of(A, "ok", B, "ok"));
    final Map<Address, String> views = new HashMap<>();
    final List<Reply> results = new ArrayList<>();
    final List<Address> renewed = new ArrayList<>();
    long nowMs;
    int joins;
    final Calls calls = new Calls(this, List.of(A), () -> nowMs);

    @Override
    public void renew(Address node) {
        renewed.add(node);
    }

    record Attempt(Address node, Exchange exchange) {
        String text() {
            return Stream.of(((Request.Resp) exchange.request()).words())
                    .map(word -> new String(word, UTF_8))
                    .collect(Collectors.joining(" "));
        }

        void answer(long number) {
            exchange.onReply(new Reply.Count(number));
        }

        void fail(KvorumException failure) {
            exchange.onReply(new Reply.Failed(failure));
        }
    }

    @BeforeEach
    void learnHomes() {
        states.keySet().forEach(node -> views.put(node, view(" 0-8191 16383", " 8192-16382")));
        pass(20);
    }

    static Command increment(int key) {
        return new Command(new Target.HomeOf(SLOT_OF_B), WRITE, () -> WRITE, new Once.Numbered(key));
    }

    void allSay(String state) {
        states.replaceAll((node, old) -> state);
        pass(2 * Router.PROBE_MS);
    }

    void assertFailed(ErrorCode code, Outcome outcome) {
        assertThat(results).hasSize(1);
        KvorumException failure = ((Reply.Failed) results.getFirst()).failure();
        assertThat(failure.code()).isEqualTo(code);
        assertThat(failure.outcome()).isEqualTo(outcome);
    }

    Attempt begin(Request request) {
        return begin(Command.of(new Target.HomeOf(SLOT_OF_B), request));
    }

    Attempt begin(Command command) {
        calls.begin(command, nowMs + TIMEOUT_MS, results::add);
        return attempts.remove();
    }

    Address nodeFor(int slot) {
        calls.begin(Command.of(new Target.HomeOf(slot), READ), nowMs + TIMEOUT_MS, results::add);
        return attempts.remove().node();
    }

    @Override
    public void send(Address node, Exchange exchange) {
        (exchange.request().purpose() == Request.Purpose.PROBE ? probes : attempts).add(new Attempt(node, exchange));
    }

    void pass(int ms) {
        for (int passed = 0; passed < ms; passed += 20) {
            nowMs += 20;
            calls.tick();
            while (!probes.isEmpty()) {
                answer(probes.remove());
            }
        }
    }

    void answer(Attempt probe) {
        String state = states.get(probe.node());
        if ("paused".equals(state)) {
            return;
        }
        if ("foreign".equals(state)) {
            probe.exchange().onOtherCluster(() -> {
                joins++;
                states.put(probe.node(), WITH_IDS);
            });
            probe.fail(lost);
            return;
        }
        if (state == null || state.equals("refusing")) {
            probe.fail(state == null ? lost : refused);
            return;
        }
        boolean asksHomes = probe.exchange().request().equals(Homes.QUESTION);
        String text = asksHomes ? views.getOrDefault(probe.node(), "") : "cluster_state:" + state;
        probe.exchange().onReply(new Reply.Bytes(text.getBytes(UTF_8)));
    }

    static String view(String slotsOfA, String slotsOfB) {
        return "1 a:1@2 master - 0 0 1 connected" + slotsOfA + "\n2 b:1@2 master - 0 0 1 connected" + slotsOfB + "\n";
    }
}
