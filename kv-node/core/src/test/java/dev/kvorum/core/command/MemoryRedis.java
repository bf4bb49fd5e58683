package dev.kvorum.core.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.Encoded;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One bucket in memory, for tests of Redis commands. Requests and answers pass their codecs, and each request loads its
 * keys and pages by running again, as at a leader.
 */
public final class MemoryRedis {

    /** All objects, with pages, receipts and tombstones. */
    public final Map<Key, KvObject> store = new LinkedHashMap<>();

    /** The notices of all requests so far. */
    public final List<Notice> notices = new ArrayList<>();

    public Grant grant = Grant.ALL;

    /** The database of further commands, in a Redis bucket. */
    public int database;

    /** How often the last request ran. */
    public int runs;

    /** How many keys and pages the last request loaded. */
    public int loads;

    private final Host host;
    private final int bucket;
    private long hlc = Hlc.plus(0, 1_800_000_000_000L);

    public MemoryRedis(Host host) {
        this.host = host;
        this.bucket = host.settings(new Key(1, new byte[1])).keyNumber(1);
    }

    /** A leader bucket with one slot and the largest values. */
    public static MemoryRedis led() {
        var traits = new BucketTraits(true, false, BucketTraits.MAX_PAIR_BYTES, true);
        return new MemoryRedis(Host.of(BucketSettings.led("redis").with(traits)));
    }

    /** A bucket with the limits of the default one: one key for each request, and no pages. */
    public static MemoryRedis quorum() {
        return new MemoryRedis(Host.PLAIN);
    }

    public long nowMs() {
        return Hlc.millis(hlc);
    }

    public void pass(long ms) {
        hlc = Hlc.plus(hlc, ms);
    }

    public Key key(String name) {
        return new Key(bucket, name.getBytes(UTF_8)).inDatabase(database);
    }

    /** Calls the command whose words this line separates by spaces. */
    public Answer ask(String line) {
        return call(line.split(" ", -1));
    }

    public Answer call(String... words) {
        return call(Words.of(words));
    }

    /** The answer to the command. A refusal becomes an error that begins with its {@link ErrorCode}. */
    public Answer call(Words words) {
        try {
            return answer(run(request(step(words))));
        } catch (CommandError wrong) {
            return wrong.answer();
        }
    }

    /** The answer to {@code EXEC} after these commands. */
    public Answer exec(List<Words> commands) {
        return answer(run(request(commands.stream().map(this::step).toList(), List.of())));
    }

    public Step step(Words words) {
        Spec spec = Specs.named(words.name());
        List<Key> keys = spec == null || !spec.accepts(words)
                ? List.of()
                : spec.keys(words).stream()
                        .map(name -> new Key(bucket, name).inDatabase(database))
                        .toList();
        return new Step(
                keys.isEmpty() ? key("k") : keys.getFirst(),
                new Operation.Call(words, keys, spec != null && spec.onlyReads(), grant));
    }

    public static ClientRequest request(Step step) {
        return request(step.key(), step.operation());
    }

    public static ClientRequest request(List<Step> steps, List<Watched> watched) {
        return request(steps.getFirst().key(), new Operation.Program(steps, watched, Operation.Program.OnUnmet.GO_ON));
    }

    public static ClientRequest request(Key key, Operation operation) {
        return SampleRequests.of(key, operation, 2, 2).withTimeoutMs(1_000);
    }

    public ClientReply run(ClientRequest request) {
        Programs.Done done = runUntilLoaded(sent(request));
        store.putAll(done.changed());
        notices.addAll(done.reply().notices());
        return sent(done.reply());
    }

    /** The request as another node decodes it. */
    static ClientRequest sent(ClientRequest request) {
        return RequestCodec.readRequest(Encoded.reader(out -> RequestCodec.write(request, out)));
    }

    /** The reply as another node decodes it. */
    public static ClientReply sent(ClientReply reply) {
        return RequestCodec.readReply(Encoded.reader(out -> RequestCodec.write(reply, out)));
    }

    /** One step of a leader's removal of expired fields. Its request passes no codec. */
    public void removeFields(String name) {
        Programs.Done done = runUntilLoaded(request(key(name), Operation.Read.REMOVING_FIELDS));
        if (done.reply().failure() != null) {
            throw new AssertionError(done.reply());
        }
        store.putAll(done.changed());
    }

    private Programs.Done runUntilLoaded(ClientRequest request) {
        Map<Key, KvObject> loaded = new LinkedHashMap<>();
        Effort effort = new Effort((_, _) -> true);
        List<Key> missing = List.of(request.key());
        hlc++;
        for (runs = 1; !missing.isEmpty(); runs++) {
            missing.forEach(key -> loaded.put(key, store.getOrDefault(key, KvObject.ABSENT)));
            Programs.Run run = Programs.run(
                    request, loaded::get, new Programs.Times(hlc, Hlc.millis(hlc), hlc - 1, 0), host, effort);
            if (run instanceof Programs.Done done) {
                loads = loaded.size();
                return done;
            }
            missing = ((Programs.Missing) run).keys();
        }
        throw new AssertionError("the request waits for no key");
    }

    public static Answer answer(ClientReply reply) {
        if (reply instanceof ClientReply.Ran ran) {
            return Answer.array(ran.steps().stream().map(MemoryRedis::answer).toList());
        }
        return reply instanceof Failed failed
                ? Answer.error(failed.code() + " " + failed.detail())
                : ((ClientReply.Answered) reply).answer();
    }
}
