package dev.kvorum.core.node.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.lane.ReplicationCodec;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Detour;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.ScriptWords;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.Encoded;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.SentTexts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The texts of scripts and libraries on a link to which several event loops write. */
class LinkTextsPropertyTest {

    private static final Key KEY = new Key(0, new byte[] {'k'});
    private static final int LOOPS = 3;

    private record Frame(List<ReplicationMessage> messages, Runnable arrival) {}

    /** One connection. Each loop's frames stay in order, but those of different loops overtake each other. */
    private static final class Link {
        final FrameReader reader = new FrameReader();
        final List<SentTexts> texts =
                IntStream.range(0, LOOPS).mapToObj(SentTexts::new).toList();
        final List<ArrayDeque<Frame>> inFlight =
                Stream.generate(ArrayDeque<Frame>::new).limit(LOOPS).toList();
        boolean hasLostFrame;

        Link(int roomBytes) {
            texts.forEach(each -> each.resize(roomBytes));
        }

        /** Returns the size of the frame. */
        int send(int loop, List<ReplicationMessage> messages) {
            var writer = new FrameWriter();
            messages.forEach(message -> writer.add(message, texts.get(loop)));
            byte[] bytes = writer.finish(0, 0, 0);
            inFlight.get(loop).add(new Frame(messages, () -> reader.feed(bytes)));
            return bytes.length;
        }

        void lose(int loop) {
            hasLostFrame |= inFlight.get(loop).poll() != null;
        }

        /** Adds the messages of the loop's next frame to {@code read}, and checks those that it has added. */
        void deliver(int loop, List<ReplicationMessage> read) {
            Frame frame = inFlight.get(loop).remove();
            frame.arrival.run();
            reader.drain(0, message -> {
                assertIsWhole(message, frame.messages.get(read.size()));
                read.add(message);
            });
            assertThat(read).hasSameSizeAs(frame.messages);
        }

        List<ReplicationMessage> pass(List<ReplicationMessage> messages) {
            List<ReplicationMessage> read = new ArrayList<>();
            send(0, messages);
            deliver(0, read);
            return read;
        }
    }

    @Test
    void aMessageArrivesWholeAndInOrderOrItsLinkCloses() {
        int closedLinks = 0;
        for (long seed = 0; seed < 200; seed++) {
            try {
                closedLinks += run(new SplittableRandom(seed), seed % 2 == 0 ? 0 : 3);
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
        assertThat(closedLinks).as("lost frames have led to missing texts").isGreaterThan(50);
    }

    /** Returns how often a missing text has closed the link. */
    private static int run(SplittableRandom random, int lossPercent) {
        int closedLinks = 0;
        var link = new Link(0);
        for (int step = 0; step < 400; step++) {
            int loop = random.nextInt(LOOPS);
            int dice = random.nextInt(100);
            if (dice < lossPercent) {
                link.lose(loop);
            } else if (dice == 99) {
                link = new Link(random.nextInt(8_000));
            } else if (dice >= 94) {
                link.texts.get(loop).resize(random.nextInt(8_000));
            } else if (dice >= 55) {
                link.send(
                        loop,
                        Stream.generate(() -> anyMessage(random))
                                .limit(random.nextInt(1, 4))
                                .toList());
            } else if (!link.inFlight.get(loop).isEmpty()) {
                try {
                    link.deliver(loop, new ArrayList<>());
                } catch (MalformedException missing) {
                    assertThat(link.hasLostFrame).as("%s", missing).isTrue();
                    link = new Link(random.nextInt(8_000));
                    closedLinks++;
                }
            }
        }
        return closedLinks;
    }

    @Test
    void aTransactionWhoseLastTextIsMissingIsNotPassedOnAndNeitherIsWhatFollows() {
        var link = new Link(10_000);
        link.send(0, List.of(forward(script(1, 500))));
        link.lose(0);
        link.send(0, List.of(forward(program(List.of(script(2, 500), script(1, 500)))), forward(script(2, 500))));
        List<ReplicationMessage> read = new ArrayList<>();

        assertThatThrownBy(() -> link.deliver(0, read)).isInstanceOf(MalformedException.class);
        assertThat(read).isEmpty();
    }

    @Test
    void dozensOfLongScriptsCrossEachLinkOnceAlsoThroughARelay() {
        List<ReplicationMessage> all = new ArrayList<>(List.of(forward(function(1, 50_000)), libraries(1, 50_000)));
        for (int number = 0; number < 50; number += 2) {
            all.add(forward(script(number, 10_000)));
            all.add(forward(program(List.of(script(number + 1, 10_000), script(number, 10_000)))));
        }
        var toRelay = new Link(SentTexts.roomBytes(6));
        var toLeader = new Link(SentTexts.roomBytes(6));
        toLeader.pass(toRelay.pass(all));

        assertThat(toLeader.send(0, toRelay.pass(all))).isLessThan(200 * all.size());
        assertThat(toRelay.send(0, all)).isLessThan(200 * all.size());
    }

    @Test
    void withoutRoomTheFramesAreThoseOfOlderNodes() {
        var random = new SplittableRandom(1);
        var texts = new SentTexts(0);
        var former = new FrameWriter();
        var present = new FrameWriter();
        Stream.generate(() -> anyMessage(random)).limit(100).forEach(message -> {
            former.add(message);
            present.add(message, texts);
        });
        assertThat(present.finish(0, 0, 0)).isEqualTo(former.finish(0, 0, 0));
    }

    private static void assertIsWhole(ReplicationMessage read, ReplicationMessage sent) {
        assertThat(Encoded.bytes(out -> ReplicationCodec.write(read, out)))
                .isEqualTo(Encoded.bytes(out -> ReplicationCodec.write(sent, out)));
        if (read instanceof Forward arrived && sent instanceof Forward left) {
            assertThat(RequestCodec.fingerprint(arrived.request())).isEqualTo(RequestCodec.fingerprint(left.request()));
        }
    }

    private static ReplicationMessage anyMessage(SplittableRandom random) {
        return switch (random.nextInt(4)) {
            case 0 -> libraries(random.nextInt(3), 900);
            case 1 ->
                forward(program(Stream.generate(() -> anyCall(random))
                        .limit(random.nextInt(1, 6))
                        .toList()));
            default -> forward(anyCall(random));
        };
    }

    private static Operation anyCall(SplittableRandom random) {
        int number = random.nextInt(12);
        int sizeBytes = 20 + 300 * (number / 2);
        return random.nextInt(5) == 0 ? function(number, sizeBytes) : script(number, sizeBytes);
    }

    private static Operation script(int number, int sizeBytes) {
        byte[] text = text(number, sizeBytes).getBytes(UTF_8);
        Words words = ScriptWords.of(Words.of("EVAL", ScriptTexts.sha(text), "1", "k"), text);
        return new Operation.Call(words, List.of(KEY), false, Grant.ALL);
    }

    private static Operation function(int number, int sizeBytes) {
        var library = new Library("a", text(number, sizeBytes), List.of(new Library.Member("f", null, List.of())));
        return new Operation.Call(Words.of("FCALL", "f", "1", "k"), List.of(KEY), false, Grant.ALL)
                .with(List.of(library));
    }

    private static ReplicationMessage libraries(int number, int sizeBytes) {
        byte[] value = text(number, sizeBytes).getBytes(UTF_8);
        var stored = new Sibling(new Dot(1, 1), Kind.BYTES, Library.CONTENT_TYPE, 0, 1, new byte[0], value);
        return new Forwarded(
                1, new ClientReply.Value(KvObject.ABSENT.overwriteAll(stored), 2, Achieved.NOTHING, number));
    }

    private static String text(int number, int sizeBytes) {
        return " ".repeat(sizeBytes) + "return " + number;
    }

    private static Operation program(List<Operation> calls) {
        List<Step> steps = calls.stream().map(call -> new Step(KEY, call)).toList();
        return new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
    }

    private static ReplicationMessage forward(Operation operation) {
        var request = new ClientRequest(KEY, operation, new Levels(2, 2, Durability.FSYNC, 1), null, 0, 1_000);
        return new Forward(1, 2, 3, Detour.NONE, request);
    }
}
