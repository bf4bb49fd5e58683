package dev.kvorum.core.redis.hyperloglog;

import static dev.kvorum.core.redis.Spec.Group.HYPERLOGLOG;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The commands for HyperLogLogs. */
public final class HyperLogLogCommands {

    /** The default of {@code hll-sparse-max-bytes}, as in Redis. It holds about 1,600 elements. */
    public static final int MAX_SPARSE_BYTES = 3_000;

    private static final int TESTED_ELEMENTS = 10_000;

    /** Six times the standard error of 0.81 %. */
    private static final double TESTED_ERROR = 0.05;

    private HyperLogLogCommands() {}

    public static List<Spec> specs() {
        return Stream.of(
                        HYPERLOGLOG.write("PFADD", -2, "Adds elements.", HyperLogLogCommands::pfadd),
                        HYPERLOGLOG
                                .read(
                                        "PFCOUNT",
                                        -2,
                                        "Estimates the distinct elements of all keys.",
                                        HyperLogLogCommands::pfcount)
                                .on(KeyPlaces.ALL),
                        HYPERLOGLOG
                                .both("PFMERGE", -2, "Adds the elements of other keys.", HyperLogLogCommands::pfmerge)
                                .on(KeyPlaces.ALL),
                        HYPERLOGLOG
                                .both(
                                        "PFDEBUG",
                                        3,
                                        "Shows the encoding, or makes it dense.",
                                        HyperLogLogCommands::pfdebug)
                                .on(KeyPlaces.range(2, 2)),
                        HYPERLOGLOG
                                .read(
                                        "PFSELFTEST",
                                        1,
                                        "Checks both encodings and the estimate.",
                                        HyperLogLogCommands::pfselftest)
                                .on(KeyPlaces.NONE))
                .map(spec -> spec.needing(Feature.EXTENDED_COMMANDS))
                .toList();
    }

    private static Answer pfadd(Keyspace keyspace, Words words) {
        HyperLogLog target = HyperLogLog.of(keyspace, words.get(1));
        boolean hasChanged = !keyspace.exists(words.get(1));
        for (byte[] element : words.from(2)) {
            hasChanged |= target.add(element);
        }
        if (hasChanged) {
            store(keyspace, words.get(1), target);
        }
        return hasChanged ? Answer.ONE : Answer.ZERO;
    }

    /** Redis stores the count in the header. Here that would be a replicated write, which costs more than counting. */
    private static Answer pfcount(Keyspace keyspace, Words words) {
        if (words.size() == 2) {
            return Answer.integer(HyperLogLog.of(keyspace, words.get(1)).count());
        }
        byte[] union = new byte[Registers.COUNT];
        words.from(1).forEach(key -> unite(union, HyperLogLog.of(keyspace, key)));
        return Answer.integer(Registers.estimate(union));
    }

    private static Answer pfmerge(Keyspace keyspace, Words words) {
        HyperLogLog target = HyperLogLog.of(keyspace, words.get(1));
        byte[] union = target.registers();
        for (byte[] key : words.from(2)) {
            HyperLogLog source = HyperLogLog.of(keyspace, key);
            unite(union, source);
            if (source.isDense()) {
                target.becomeDense();
            }
        }
        target.addAll(union);
        store(keyspace, words.get(1), target);
        return Answer.OK;
    }

    private static void unite(byte[] union, HyperLogLog source) {
        byte[] registers = source.registers();
        for (int index = 0; index < union.length; index++) {
            union[index] = (byte) Math.max(union[index], registers[index]);
        }
    }

    private static void store(Keyspace keyspace, byte[] key, HyperLogLog changed) {
        changed.invalidateCache();
        changed.store(key);
        keyspace.notify('$', "pfadd", key);
    }

    private static Answer pfdebug(Keyspace keyspace, Words words) {
        byte[] key = words.get(2);
        if (!keyspace.exists(key)) {
            throw new CommandError("ERR The specified key does not exist");
        }
        HyperLogLog shown = HyperLogLog.of(keyspace, key);
        return switch (words.option(1)) {
            case "ENCODING" -> new Answer.Status(shown.isDense() ? "dense" : "sparse");
            case "DECODE" ->
                shown.isDense() ? Answer.error("ERR HLL encoding is not sparse") : Answer.bulk(shown.text());
            case "TODENSE" -> storeDense(key, shown) ? Answer.ONE : Answer.ZERO;
            case "GETREG" -> {
                storeDense(key, shown);
                byte[] registers = shown.registers();
                keyspace.spend(16L * registers.length);
                yield Answer.array(IntStream.range(0, registers.length)
                        .mapToObj(index -> Answer.integer(registers[index]))
                        .toList());
            }
            default -> throw new CommandError("ERR Unknown PFDEBUG subcommand '" + words.text(1) + "'");
        };
    }

    /** Returns whether the HyperLogLog was sparse. */
    private static boolean storeDense(byte[] key, HyperLogLog stored) {
        if (stored.isDense()) {
            return false;
        }
        stored.becomeDense();
        stored.store(key);
        return true;
    }

    /** Adds the same elements to both encodings, and compares them with plain registers at each power of ten. */
    private static Answer pfselftest(Keyspace keyspace, Words words) {
        HyperLogLog sparse = HyperLogLog.empty(keyspace);
        HyperLogLog dense = HyperLogLog.empty(keyspace);
        dense.becomeDense();
        byte[] plain = new byte[Registers.COUNT];
        int added = 0;
        for (int count = 1; count <= TESTED_ELEMENTS; count *= 10) {
            for (; added < count; added++) {
                byte[] element = Numbers.bytes(added);
                sparse.add(element);
                dense.add(element);
                long hash = Registers.hash(element);
                plain[Registers.index(hash)] = (byte) Math.max(plain[Registers.index(hash)], Registers.rank(hash));
            }
            if (!Arrays.equals(sparse.registers(), plain) || !Arrays.equals(dense.registers(), plain)) {
                return Answer.error("ERR TESTFAILED the encodings disagree after " + count + " elements");
            }
            if (Math.abs(Registers.estimate(plain) - count) > TESTED_ERROR * count) {
                return Answer.error("ERR TESTFAILED " + count + " elements count as " + Registers.estimate(plain));
            }
        }
        return Answer.OK;
    }
}
