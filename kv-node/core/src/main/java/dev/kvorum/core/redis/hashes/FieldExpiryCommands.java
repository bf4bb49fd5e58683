package dev.kvorum.core.redis.hashes;

import static dev.kvorum.core.redis.Spec.Group.HASH;

import dev.kvorum.core.redis.Hash;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.strings.Expiries;
import dev.kvorum.core.redis.strings.Options;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The commands for hashes that end in {@code FIELDS}, a count and so many fields. Most concern their expiries. */
public final class FieldExpiryCommands {
    private static final String WRONG_COUNT =
            "ERR numfields should be greater than 0 and match the provided number of fields";
    private static final Answer NO_FIELD = Answer.integer(-2);
    private static final Answer NO_EXPIRY = Answer.integer(-1);
    private static final Answer DELETED = Answer.integer(2);

    private FieldExpiryCommands() {}

    public static List<Spec> specs() {
        return Stream.of(
                        HASH.write("HEXPIRE", -6, "Lets fields expire after seconds.", expiring("ex")),
                        HASH.write("HPEXPIRE", -6, "Lets fields expire after milliseconds.", expiring("px")),
                        HASH.write("HEXPIREAT", -6, "Lets fields expire at a second.", expiring("exat")),
                        HASH.write("HPEXPIREAT", -6, "Lets fields expire at a millisecond.", expiring("pxat")),
                        HASH.write("HPERSIST", -5, "Lets fields never expire.", FieldExpiryCommands::hpersist),
                        HASH.read("HTTL", -5, "Shows the seconds until fields expire.", timeLeft(1000)),
                        HASH.read("HPTTL", -5, "Shows the milliseconds until fields expire.", timeLeft(1)),
                        HASH.read("HEXPIRETIME", -5, "Shows the second at which fields expire.", time(1000)),
                        HASH.read("HPEXPIRETIME", -5, "Shows the millisecond at which fields expire.", time(1)),
                        HASH.write("HSETEX", -6, "Writes fields with an expiry.", FieldExpiryCommands::hsetex),
                        HASH.both("HGETEX", -5, "Reads fields, and changes their expiry.", FieldExpiryCommands::hgetex),
                        HASH.both("HGETDEL", -5, "Reads and deletes fields.", FieldExpiryCommands::hgetdel))
                .map(spec -> spec.needing(Feature.EXTENDED_COMMANDS))
                .toList();
    }

    private static Spec.Body expiring(String form) {
        return (keyspace, words) -> {
            int at = IntStream.range(3, words.size() - 1)
                    .filter(place -> words.is(place, "FIELDS"))
                    .findFirst()
                    .orElseThrow(() -> new CommandError(WRONG_COUNT));
            ExpiryRule rule = Expiries.rule(Options.of(words, keyspace.nowMs()), at);
            List<byte[]> fields = fields(words, at, 1, WRONG_COUNT);
            long atMs = expiryMs(keyspace, words, form, 2);
            Change change = new Change(keyspace, words, fields, atMs);
            List<Answer> answers = new ArrayList<>();
            for (byte[] name : fields) {
                Hash.Field field = change.hash.find(name);
                if (field != null && rule.allows(field.expiresAtMs(), atMs)) {
                    change.put(name, field.value());
                    answers.add(change.isPast() ? DELETED : Answer.ONE);
                } else {
                    answers.add(field == null ? NO_FIELD : Answer.ZERO);
                }
            }
            change.end();
            return Answer.array(answers);
        };
    }

    private static Answer hpersist(Keyspace keyspace, Words words) {
        List<byte[]> fields = fields(words, 2, 1, WRONG_COUNT);
        Change change = new Change(keyspace, words, fields, 0);
        List<Answer> answers = new ArrayList<>();
        for (byte[] name : fields) {
            Hash.Field field = change.hash.find(name);
            if (field != null && field.expiresAtMs() != 0) {
                change.put(name, field.value());
                answers.add(Answer.ONE);
            } else {
                answers.add(field == null ? NO_FIELD : NO_EXPIRY);
            }
        }
        change.end();
        return Answer.array(answers);
    }

    private static Spec.Body timeLeft(int unitMs) {
        return (keyspace, words) -> times(keyspace, words, keyspace.nowMs(), unitMs);
    }

    private static Spec.Body time(int unitMs) {
        return (keyspace, words) -> times(keyspace, words, 0, unitMs);
    }

    private static Answer times(Keyspace keyspace, Words words, long sinceMs, int unitMs) {
        List<byte[]> fields = fields(words, 2, 1, CommandError.syntax().line());
        Hash hash = keyspace.hash(words.get(1));
        hash.load(fields);
        List<Answer> answers = new ArrayList<>();
        for (byte[] name : fields) {
            Hash.Field field = hash.find(name);
            if (field != null && field.expiresAtMs() != 0) {
                answers.add(Answer.integer((field.expiresAtMs() - sinceMs + unitMs / 2) / unitMs));
            } else {
                answers.add(field == null ? NO_FIELD : NO_EXPIRY);
            }
        }
        return Answer.array(answers);
    }

    private static Answer hsetex(Keyspace keyspace, Words words) {
        Given given = Given.of(words, List.of("KEEPTTL", "NX", "XX", "FNX", "FXX"));
        List<byte[]> pairs = fields(words, given.fieldsAt, 2, WRONG_COUNT);
        List<byte[]> fields = HashCommands.fieldsOfPairs(pairs);
        Change change = new Change(keyspace, words, fields, given.expiryMs(keyspace, words));
        boolean isMet = isMet(given.ofKey, keyspace.exists(words.get(1)))
                && (given.ofFields.isEmpty()
                        || fields.stream().allMatch(name -> isMet(given.ofFields, change.hash.find(name) != null)));
        if (!isMet) {
            return Answer.ZERO;
        }
        for (int at = 0; at < pairs.size(); at += 2) {
            if (given.timeAt == 0) {
                Hash.Field kept = given.expiry.equals("KEEPTTL") ? change.hash.find(pairs.get(at)) : null;
                change.hash.put(pairs.get(at), pairs.get(at + 1), kept == null ? 0 : kept.expiresAtMs());
            } else {
                change.put(pairs.get(at), pairs.get(at + 1));
            }
        }
        keyspace.notify('h', "hset", words.get(1));
        if (change.isPast()) {
            keyspace.notify('h', "hexpire", words.get(1));
        }
        change.end();
        return Answer.ONE;
    }

    private static boolean isMet(String condition, boolean exists) {
        return condition.isEmpty() || condition.endsWith("XX") == exists;
    }

    private static Answer hgetex(Keyspace keyspace, Words words) {
        Given given = Given.of(words, List.of("PERSIST"));
        List<byte[]> fields = fields(words, given.fieldsAt, 1, WRONG_COUNT);
        long atMs = given.expiryMs(keyspace, words);
        Change change = new Change(keyspace, words, fields, atMs);
        List<Answer> answers = new ArrayList<>();
        for (byte[] name : fields) {
            Hash.Field field = change.hash.find(name);
            answers.add(Answer.bulk(field == null ? null : field.value()));
            if (field != null && !given.expiry.isEmpty() && (atMs != 0 || field.expiresAtMs() != 0)) {
                change.put(name, field.value());
            }
        }
        change.end();
        return Answer.array(answers);
    }

    private static Answer hgetdel(Keyspace keyspace, Words words) {
        List<byte[]> fields = fields(words, 2, 1, WRONG_COUNT);
        Hash hash = HashCommands.changing(keyspace, words, fields, 0);
        List<Answer> answers = new ArrayList<>();
        boolean hasRemoved = false;
        for (byte[] name : fields) {
            byte[] value = hash.get(name);
            answers.add(Answer.bulk(value));
            hasRemoved |= value != null && hash.remove(name);
        }
        if (hasRemoved) {
            HashCommands.onRemoved(keyspace, words, hash, "hdel");
        }
        return Answer.array(answers);
    }

    /** The words after {@code FIELDS} and the count, which must be so many for each field. */
    private static List<byte[]> fields(Words words, int at, int wordsOfField, String wrongCount) {
        if (at + 1 >= words.size()) {
            throw new CommandError(wrongCount);
        }
        if (!words.is(at, "FIELDS")) {
            throw CommandError.syntax();
        }
        long count = words.integer(at + 1);
        int rest = words.size() - at - 2;
        if (count < 1 || count > rest || count * wordsOfField != rest) {
            throw new CommandError(wrongCount);
        }
        return words.from(at + 2);
    }

    private static long expiryMs(Keyspace keyspace, Words words, String form, int at) {
        return Expiry.atMs(Expiries.notNegative(form, Options.of(words, keyspace.nowMs()), at), 0, keyspace.nowMs());
    }

    /**
     * The options of {@code HSETEX} or {@code HGETEX}. One that is not given is empty.
     *
     * @param timeAt the place of the time; 0 if {@code expiry} has none
     */
    private record Given(String expiry, int timeAt, String ofKey, String ofFields, int fieldsAt) {
        private static final List<String> TIMES = List.of("EX", "PX", "EXAT", "PXAT");

        static Given of(Words words, List<String> others) {
            String expiry = "";
            String ofKey = "";
            String ofFields = "";
            int timeAt = 0;
            int at = 2;
            for (; at < words.size() - 1 && !words.is(at, "FIELDS"); at++) {
                String option = words.option(at);
                if (!TIMES.contains(option) && !others.contains(option)) {
                    throw CommandError.syntax();
                }
                switch (option) {
                    case "NX", "XX" -> ofKey = only(ofKey, option);
                    case "FNX", "FXX" -> ofFields = only(ofFields, option);
                    default -> expiry = only(expiry, option);
                }
                timeAt = TIMES.contains(option) ? ++at : timeAt;
            }
            return new Given(expiry, timeAt, ofKey, ofFields, at);
        }

        private static String only(String former, String option) {
            if (!former.isEmpty() && !former.equals(option)) {
                throw CommandError.syntax();
            }
            return option;
        }

        /** 0 without a time. As in Valkey, a key of another kind is reported before a wrong time. */
        long expiryMs(Keyspace keyspace, Words words) {
            keyspace.hash(words.get(1));
            return timeAt == 0
                    ? 0
                    : FieldExpiryCommands.expiryMs(keyspace, words, expiry.toLowerCase(Locale.ROOT), timeAt);
        }
    }

    /** Gives fields one expiry, or with 0 none, and notes the events of that. */
    private static final class Change {
        final Hash hash;
        private final Keyspace keyspace;
        private final Words words;
        private final long atMs;
        private boolean hasChanged;

        Change(Keyspace keyspace, Words words, List<byte[]> fields, long atMs) {
            this.keyspace = keyspace;
            this.words = words;
            this.atMs = atMs;
            this.hash = HashCommands.changing(keyspace, words, fields, atMs);
        }

        boolean isPast() {
            return atMs != 0 && atMs <= keyspace.nowMs();
        }

        void put(byte[] field, byte[] value) {
            hasChanged = true;
            if (isPast()) {
                hash.remove(field);
            } else {
                hash.put(field, value, atMs);
            }
        }

        void end() {
            if (hasChanged && isPast()) {
                HashCommands.onRemoved(keyspace, words, hash, "hexpired");
            } else if (hasChanged) {
                keyspace.notify('h', atMs == 0 ? "hpersist" : "hexpire", words.get(1));
            }
        }
    }
}
