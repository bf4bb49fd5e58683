package dev.kvorum.cli.compare;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.destination.LateExpiries;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.transfer.Tally;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import dev.kvorum.cli.value.StreamPart;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports what of a Redis would not work in a bucket: its commands, its settings and its keys. */
public final class Check implements PairSink {

    private static final int MAX_KEY_BYTES = 8_192;
    private static final int MAX_ELEMENT_BYTES = 4_202_496;

    /** The condition and the alert {@code ShardTooLarge} have the same limit. */
    private static final long ADVISED_SHARD_BYTES = 1_000_000_000;

    private static final int MAX_NAMED_KEYS = 100;
    private static final Pattern NEWER = Pattern.compile("\\w+ (7\\.([3-9]|\\d\\d)|[89]|\\d\\d+)\\.[\\w.-]+");
    private static final String EVENTS = "notify-keyspace-events";

    private final RedisSource redis;
    private final Bucket bucket;
    private final Tally tally;
    private final long maxPairBytes;
    private final LateExpiries lateExpiries = new LateExpiries(this::note);
    private long bytes;
    private long misfits;

    public Check(RedisSource redis, Bucket bucket, Tally tally) {
        this.redis = redis;
        this.bucket = bucket;
        this.tally = tally;
        this.maxPairBytes = number(bucket.session(0), "proto-max-bulk-len").orElse((long) Pair.MAX_STRING_BYTES);
    }

    /** What would fail is a problem in the tally, and what may not matter is a note. */
    public void run() {
        redis.fitTo(bucket.databases());
        bucket.clockProblem(redis).ifPresent(this::problem);
        new UsedCommands(redis, bucket, tally).check();
        Session master = redis.masters().getFirst();
        checkEviction(master);
        checkNotifications(master);
        master.ask("INFO", "modules")
                .text()
                .lines()
                .filter(line -> line.startsWith("module:name=") && !line.startsWith("module:name=lua,"))
                .forEach(line -> note("Redis has loaded the module " + line.split("[=,]", -1)[1]
                        + ", and Kvorum has none; that matters only if its commands or keys are reported too"));
        redis.read(this);
        if (misfits > MAX_NAMED_KEYS) {
            note(misfits - MAX_NAMED_KEYS + " more keys do not fit");
        }
        checkSize();
        newerRelease(master.ask("INFO", "server"))
                .ifPresent(release -> note("the source is " + release + ", and Kvorum implements the commands of Redis"
                        + " 7.2; newer options may be missing"));
        note("this check sees the names of commands, but not their options or context, such as SET with IFEQ or INFO"
                + " keyspace in a script; run the application's own tests against Kvorum");
    }

    /** Every Valkey calls itself Redis 7.2 too. */
    static Optional<String> newerRelease(Reply server) {
        return Stream.of("Valkey " + server.line("valkey_version"), "Redis " + server.line("redis_version"))
                .filter(NEWER.asMatchPredicate())
                .findFirst();
    }

    /** {@code INFO} shows these also where {@code CONFIG} is forbidden. */
    private void checkEviction(Session master) {
        var memory = master.ask("INFO", "memory");
        String policy = memory.line("maxmemory_policy");
        boolean evicts = memory.line("maxmemory").matches("[1-9].*") && !policy.equals("noeviction");
        boolean bucketEvicts = number(bucket.session(0), "maxmemory").orElse(0L) > 0;
        boolean sparesPermanent = policy.startsWith("volatile");
        String own = setting(bucket.session(0), "maxmemory-policy").orElse("");
        if (evicts && !bucketEvicts) {
            problem("Redis evicts keys (" + policy + "), but the bucket would grow until its disks are full; give it"
                    + " maxBytes" + (sparesPermanent ? " and evictionPolicy volatile-lru" : ""));
        } else if (bucketEvicts && !evicts) {
            problem("the bucket has maxBytes and evicts keys, which Redis does not; remove maxBytes");
        } else if (bucketEvicts && sparesPermanent != own.startsWith("volatile")) {
            problem("Redis evicts keys by " + policy + ", but the bucket by " + own + "; give it evictionPolicy "
                    + (sparesPermanent ? "volatile-lru" : "allkeys-lru"));
        }
    }

    private void checkNotifications(Session master) {
        Optional<String> flags = setting(master, EVENTS);
        String present = expanded(setting(bucket.session(0), EVENTS).orElse(""));
        if (flags.isEmpty()) {
            note("Redis does not show " + EVENTS + "; if the application uses notifications, set it on the bucket");
        } else if (flags.get().matches(".*[KE].*")
                && expanded(flags.get()).chars().anyMatch(flag -> present.indexOf(flag) < 0)) {
            problem("Redis sends keyspace notifications that the bucket does not; run CONFIG SET " + EVENTS + " "
                    + flags.get() + " on the bucket");
        }
    }

    private static String expanded(String flags) {
        return flags.replace("A", "g$lshzxet").replace("d", "");
    }

    private void checkSize() {
        long maxBytes = number(bucket.session(0), "maxmemory").orElse(0L);
        String size = "the keys and values have " + bytes / 1_000_000 + " MB";
        if (maxBytes > 0 && bytes > maxBytes) {
            problem(size + ", so the bucket would evict some; raise its maxBytes");
        } else if (bytes > ADVISED_SHARD_BYTES && bucket.hasOneSlot()) {
            note(size + ", and the bucket is one shard, which should be kept to about 1 GB; a sharded Redis"
                    + " spreads over all nodes");
        }
    }

    @Override
    public void pair(long line, Pair pair) {
        if (pair.kind() == Kind.LIBRARY) {
            if (!bucket.allowsScripts()) {
                problem("the library " + Texts.quoted(pair.key()) + " needs a bucket with scripts");
            }
            return;
        }
        tally.add(1, 0, 0);
        bytes += pair.key().length + pair.elements().bytes();
        lateExpiries.warnOf(line, pair);
        misfit(pair).ifPresent(cause -> {
            if (++misfits <= MAX_NAMED_KEYS) {
                problem(Texts.about(0, pair.location(), cause));
            } else {
                tally.add(0, 0, 1);
            }
        });
    }

    private Optional<String> misfit(Pair pair) {
        int keyBytes = pair.key().length;
        if (keyBytes > MAX_KEY_BYTES) {
            return Optional.of("the key has " + keyBytes + " bytes, and at most " + MAX_KEY_BYTES + " are possible");
        }
        if (pair.kind() == Kind.STRING) {
            return excess("it", keyBytes + pair.elements().bytes(), maxPairBytes);
        }
        long largest = 0;
        long stored = keyBytes;
        for (Element element : pair.elements()) {
            if (pair.kind() == Kind.HASH && element.expiresAtMs() != Pair.NEVER && !bucket.hasFieldExpiries()) {
                return Optional.of("the expiries of its fields need nodes of release 0.3.0");
            } else if (pair.kind() == Kind.STREAM
                    && StreamPart.of(element) instanceof StreamPart.Group
                    && !bucket.hasGroups()) {
                return Optional.of("its consumer groups need nodes of release 0.3.0");
            }
            largest = Math.max(largest, pair.kind() == Kind.ZSET ? element.name().length : element.bytes());
            stored += storedBytes(pair.kind(), element);
        }
        if (bucket.joinsKeysOfSlot() && keyBytes + largest > MAX_ELEMENT_BYTES) {
            return Optional.of(
                    "an element has " + (keyBytes + largest) + " bytes with the key, and no bucket takes more than "
                            + MAX_ELEMENT_BYTES + "; split it, or store it as a string");
        }
        return bucket.joinsKeysOfSlot()
                ? excess("an element", keyBytes + largest, maxPairBytes)
                : excess("in a quorum bucket it is one value, which", stored, maxPairBytes);
    }

    /** With the lengths and the hash of the name. A sorted set holds each member twice. */
    private static long storedBytes(Kind kind, Element element) {
        return kind == Kind.ZSET ? 2L * element.name().length + 26 : element.bytes() + (kind.isNamed() ? 6 : 2);
    }

    private static Optional<String> excess(String what, long size, long most) {
        return Optional.of(
                        what + " has " + size + " bytes with the key, and the bucket takes " + most + " (maxPairBytes)")
                .filter(_ -> size > most);
    }

    private static Optional<String> setting(Session server, String name) {
        return Optional.of(server.attempt("CONFIG", "GET", name).field(name))
                .filter(value -> !value.isNull())
                .map(value -> Texts.escaped(value.bytes()));
    }

    private static Optional<Long> number(Session server, String name) {
        return setting(server, name).map(Long::valueOf);
    }

    @Override
    public void problem(String message) {
        tally.problem(message);
    }

    @Override
    public void note(String message) {
        tally.note(message);
    }
}
