package dev.kvorum.core.redis.hashes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.command.MemoryRedis;
import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a hash with a map of values and times, while the clock moves and a leader removes fields now and then. */
class FieldExpiryPropertyTest {
    private record Field(String value, long atMs) {}

    private final TreeMap<String, Field> model = new TreeMap<>();
    private MemoryRedis redis = MemoryRedis.led();
    private SplittableRandom luck = new SplittableRandom(0);
    private String key = "h";
    private int names;
    private int padding;
    /** So many of a hundred written fields get no expiry. */
    private int lastingPercent;

    /** The last hashes are so large that a step removes only some of their expired fields. */
    @ParameterizedTest
    @CsvSource({"quorum, 6, 0, 12", "led, 6, 0, 12", "led, 300, 40, 3", "led, 1000, 300, 3"})
    void aHashBehavesLikeItsModel(String mode, int names, int padding, int seeds) {
        this.names = names;
        this.padding = padding;
        for (int seed = 0; seed < seeds; seed++) {
            redis = mode.equals("led") ? MemoryRedis.led() : MemoryRedis.quorum();
            luck = new SplittableRandom(seed);
            lastingPercent = List.of(0, 1, 30).get(seed % 3);
            model.clear();
            for (int turn = 0; turn < 200; turn++) {
                if (turn % 70 == 0) {
                    fill();
                }
                redis.pass(luck.nextInt(40) == 0 ? 900 : luck.nextInt(8));
                model.values().removeIf(field -> field.atMs != 0 && field.atMs <= redis.nowMs());
                act(mode.equals("led"));
                checkKey();
            }
            removeAll();
        }
    }

    private void fill() {
        for (int first = 0; first < names; first += 50) {
            set(
                    IntStream.range(first, Math.min(names, first + (first == 0 ? 5 : 50)))
                            .mapToObj(number -> "f" + number)
                            .toList(),
                    "");
        }
    }

    private void act(boolean isLed) {
        List<String> fields = Stream.generate(() -> "f" + luck.nextInt(names))
                .limit(luck.nextInt(1, 5))
                .toList();
        switch (luck.nextInt(13)) {
            case 0 -> set(fields, pick("", "", "FNX", "FXX"));
            case 1, 2 -> expire(fields, pick("", "NX", "XX", "GT", "LT"));
            case 3 -> overwrite(fields.getFirst());
            case 4 -> increment(fields.getFirst());
            case 5 -> delete(fields);
            case 6 -> getAndChange(fields);
            case 7 -> read(fields);
            case 8 -> listAndScan();
            case 9 -> draw();
            case 10 -> moveOrCopy(isLed);
            case 11 -> changeInTransaction(fields.getFirst());
            default -> redis.removeFields(key);
        }
    }

    private long time() {
        return redis.nowMs() + (luck.nextInt(10) == 0 ? -luck.nextInt(2) : luck.nextInt(1, 1_000));
    }

    private void put(String name, String value, long atMs) {
        if (atMs != 0 && atMs <= redis.nowMs()) {
            model.remove(name);
        } else {
            model.put(name, new Field(value, atMs));
        }
    }

    private void set(List<String> fields, String condition) {
        long atMs = luck.nextInt(100) < lastingPercent ? 0 : time();
        boolean keeps = atMs == 0 && luck.nextBoolean();
        String value = luck.nextInt(100) + "x".repeat(padding);
        boolean isMet = condition.isEmpty()
                || fields.stream().allMatch(name -> model.containsKey(name) == condition.equals("FXX"));
        String pairs = String.join(" " + value + " ", fields) + " " + value;
        String expiry = atMs != 0 ? "PXAT " + atMs : keeps ? "KEEPTTL" : "";
        assertThat(call("HSETEX", condition + " " + expiry + " FIELDS " + fields.size() + " " + pairs))
                .isEqualTo(isMet ? Answer.ONE : Answer.ZERO);
        if (isMet) {
            fields.forEach(name -> put(name, value, keeps ? timeOf(name) : atMs));
        }
    }

    private long timeOf(String name) {
        return model.getOrDefault(name, new Field("", 0)).atMs;
    }

    private void expire(List<String> fields, String rule) {
        long atMs = Math.max(time(), redis.nowMs());
        expect("HPEXPIRE", (atMs - redis.nowMs()) + " " + rule, fields, name -> {
            Field field = model.get(name);
            if (field == null) {
                return Answer.integer(-2);
            }
            boolean isAllowed = switch (rule) {
                case "NX" -> field.atMs == 0;
                case "XX" -> field.atMs != 0;
                case "GT" -> field.atMs != 0 && atMs > field.atMs;
                case "LT" -> field.atMs == 0 || atMs < field.atMs;
                default -> true;
            };
            put(name, field.value, isAllowed ? atMs : field.atMs);
            return Answer.integer(!isAllowed ? 0 : model.containsKey(name) ? 1 : 2);
        });
    }

    private void overwrite(String name) {
        if (lastingPercent > 0) {
            assertThat(call("HSET", name + " 7")).isEqualTo(model.containsKey(name) ? Answer.ZERO : Answer.ONE);
            put(name, "7", 0);
        }
    }

    private void increment(String name) {
        Field field = model.get(name);
        if (field != null && field.value.endsWith("x")) {
            assertThat(call("HINCRBY", name + " 1")).isInstanceOf(Answer.Failure.class);
        } else if (field != null || lastingPercent > 0) {
            long sum = field == null ? 1 : Long.parseLong(field.value) + 1;
            assertThat(call("HINCRBY", name + " 1")).isEqualTo(Answer.integer(sum));
            put(name, "" + sum, timeOf(name));
        }
    }

    private void delete(List<String> fields) {
        if (luck.nextBoolean()) {
            expect("HGETDEL", "", fields, name -> shown(model.remove(name)));
        } else {
            int before = model.size();
            fields.forEach(model::remove);
            assertThat(call("HDEL", String.join(" ", fields))).isEqualTo(Answer.integer(before - model.size()));
        }
    }

    private void getAndChange(List<String> fields) {
        long atMs = luck.nextInt(100) < lastingPercent ? 0 : time();
        expect("HGETEX", atMs == 0 ? "PERSIST" : "PXAT " + atMs, fields, name -> {
            Field field = model.get(name);
            if (field != null) {
                put(name, field.value, atMs);
            }
            return shown(field);
        });
    }

    private void read(List<String> fields) {
        assertThat(call("HMGET", String.join(" ", fields)))
                .isEqualTo(Answer.array(
                        fields.stream().map(name -> shown(model.get(name))).toList()));
        expect("HPTTL", "", fields, name -> {
            long atMs = timeOf(name);
            return Answer.integer(atMs != 0 ? atMs - redis.nowMs() : model.containsKey(name) ? -1 : -2);
        });
    }

    private void listAndScan() {
        List<Answer> all = new ArrayList<>();
        model.forEach((name, field) -> all.addAll(List.of(Answer.bulk(name), shown(field))));
        assertThat(call("HGETALL", "")).isEqualTo(new Answer.Pairs(all));
        List<String> scanned = new ArrayList<>();
        String cursor = "0";
        do {
            List<Answer> page = elements(call("HSCAN", cursor + " COUNT 60 NOVALUES"));
            cursor = text(page.getFirst());
            elements(page.getLast()).forEach(name -> scanned.add(text(name)));
        } while (!cursor.equals("0"));
        assertThat(scanned.stream().sorted()).containsExactlyElementsOf(model.keySet());
    }

    private void draw() {
        int count = luck.nextInt(-5, 6);
        List<Answer> drawn = elements(call("HRANDFIELD", count + " WITHVALUES"));
        assertThat(drawn).hasSize(2 * (count < 0 && !model.isEmpty() ? -count : Math.clamp(count, 0, model.size())));
        for (int at = 0; at < drawn.size(); at += 2) {
            assertThat(drawn.get(at + 1)).isEqualTo(shown(model.get(text(drawn.get(at)))));
        }
    }

    private void moveOrCopy(boolean isLed) {
        if (isLed && !model.isEmpty()) {
            String target = key.equals("h") ? "g" : "h";
            boolean isCopy = luck.nextBoolean();
            assertThat(call(isCopy ? "COPY" : "RENAME", target)).isEqualTo(isCopy ? Answer.ONE : Answer.OK);
            call("DEL", "");
            key = target;
        }
    }

    /** The key's own expiry neither follows that of its fields nor disturbs it. */
    private void changeInTransaction(String name) {
        long atMs = redis.nowMs() + 500;
        Answer answer = redis.exec(List.of(
                Words.of("HSETEX", key, "PX", "500", "FIELDS", "1", name, "1"),
                Words.of("PEXPIRE", key, "9000"),
                Words.of("HPEXPIRETIME", key, "FIELDS", "1", name),
                Words.of("PTTL", key),
                Words.of("PERSIST", key)));
        assertThat(elements(answer).subList(2, 4))
                .containsExactly(Answer.array(Answer.integer(atMs)), Answer.integer(9_000));
        put(name, "1", atMs);
    }

    /** A hash that was read with expired fields must have the time of that read, or a slower clock would show them. */
    private void checkKey() {
        assertThat(stored() != null).as("whether the object is live").isEqualTo(!model.isEmpty());
        assertThat(call("HLEN", "")).isEqualTo(Answer.integer(model.size()));
        assertThat(call("TTL", "")).isEqualTo(Answer.integer(model.isEmpty() ? -2 : -1));
        Sibling read = stored();
        if (read != null && read.hasExpiredFields(redis.nowMs())) {
            assertThat(Hlc.millis(read.hlc())).isEqualTo(redis.nowMs());
        }
    }

    /** Leaves one lasting field, which must end as a plain hash without other pages. */
    private void removeAll() {
        call("HSET", "last 1");
        model.keySet().forEach(name -> call("HPEXPIRE", "5 NX FIELDS 1 " + name));
        for (int steps = 0; Objects.requireNonNull(stored()).hasExpiringFields(); steps++) {
            assertThat(steps).isLessThan(100);
            redis.pass(50);
            redis.removeFields(key);
        }
        List<Key> hidden;
        do {
            hidden = redis.store.keySet().stream()
                    .filter(each -> each.isHidden() && object(each).newest(0) != null)
                    .toList();
        } while (hidden.stream().filter(this::deleteIfOrphanList).count() > 0);
        assertThat(call("HKEYS", "")).isEqualTo(Answer.array(Answer.bulk("last")));
        assertThat(hidden).hasSize(pagesBelow(redis.key(key)));
    }

    private boolean deleteIfOrphanList(Key hidden) {
        boolean isList = Objects.requireNonNull(PageId.named(hidden.bytes())).number() < 0;
        if (isList) {
            redis.run(MemoryRedis.request(hidden, new Operation.Read()));
        }
        return isList;
    }

    private int pagesBelow(Key top) {
        return Orphans.linksOf(object(top)).stream()
                .mapToInt(id -> 1 + pagesBelow(top.hidden(id.name())))
                .sum();
    }

    private KvObject object(Key of) {
        return redis.store.getOrDefault(of, KvObject.ABSENT);
    }

    private @Nullable Sibling stored() {
        return object(redis.key(key)).newest(redis.nowMs());
    }

    private void expect(String command, String options, List<String> fields, Function<String, Answer> each) {
        String words = options + " FIELDS " + fields.size() + " " + String.join(" ", fields);
        assertThat(call(command, words))
                .as("%s %s", command, words)
                .isEqualTo(Answer.array(fields.stream().map(each).toList()));
    }

    private Answer call(String command, String rest) {
        return redis.call((command + " " + key + " " + rest).strip().split(" +", -1));
    }

    private String pick(String... choices) {
        return choices[luck.nextInt(choices.length)];
    }

    private static Answer shown(@Nullable Field field) {
        return field == null ? Answer.NIL : Answer.bulk(field.value);
    }

    private static List<Answer> elements(Answer array) {
        return ((Answer.Array) array).elements();
    }

    private static String text(Answer bulk) {
        return new String(((Answer.Bulk) bulk).bytes(), UTF_8);
    }
}
