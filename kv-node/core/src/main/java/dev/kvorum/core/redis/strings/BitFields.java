package dev.kvorum.core.redis.strings;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The commands {@code BITFIELD} and {@code BITFIELD_RO}. */
final class BitFields {

    private static final String NO_TYPE =
            "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.";
    private static final int STEPS_OF_WORD = 128;

    /** An integer inside a string. */
    private record Field(boolean signed, int bits, long offset) {

        static Field of(byte[] type, byte[] place) {
            boolean signed = startsWith(type, 'i');
            long bits = signed || startsWith(type, 'u') ? Numbers.integer(rest(type), NO_TYPE) : 0;
            if (bits < 1 || bits > (signed ? 64 : 63)) {
                throw new CommandError(NO_TYPE);
            }
            long unit = startsWith(place, '#') ? bits : 1;
            long offset = Numbers.integer(startsWith(place, '#') ? rest(place) : place, BitCommands.NO_OFFSET);
            if (offset < 0 || offset > BitCommands.MAX_OFFSET / unit) {
                throw new CommandError(BitCommands.NO_OFFSET);
            }
            return new Field(signed, (int) bits, offset * unit);
        }

        long read(byte[] value) {
            long number = 0;
            for (int i = 0; i < bits; i++) {
                number = (number << 1) | BitCommands.bit(value, offset + i);
            }
            return signed ? (number << (64 - bits)) >> (64 - bits) : number;
        }

        void write(byte[] value, long number) {
            for (int i = 0; i < bits; i++) {
                BitCommands.setBit(value, offset + i, (number >> (bits - 1 - i)) & 1);
            }
        }

        BigInteger saturated(BigInteger number) {
            long most = Long.MAX_VALUE >> (signed ? 64 - bits : 63 - bits);
            return number.min(BigInteger.valueOf(most)).max(BigInteger.valueOf(signed ? ~most : 0));
        }
    }

    /** One GET, SET or INCRBY, with the rule for an overflow that was named last. */
    private record Access(String verb, Field field, long operand, String overflow) {

        /** The offset of the byte after the field. */
        long end() {
            return Math.ceilDiv(field.offset + field.bits, 8);
        }

        /** The same access to the part of the string from this byte on. */
        Access within(long from) {
            return new Access(verb, new Field(field.signed, field.bits, field.offset - 8 * from), operand, overflow);
        }

        Answer applyTo(byte[] value) {
            long before = field.read(value);
            if (verb.equals("GET")) {
                return Answer.integer(before);
            }
            BigInteger wanted = wanted(before);
            BigInteger saturated = field.saturated(wanted);
            if (overflow.equals("FAIL") && !saturated.equals(wanted)) {
                return Answer.NIL;
            }
            field.write(value, (overflow.equals("SAT") ? saturated : wanted).longValue());
            return Answer.integer(verb.equals("SET") ? before : field.read(value));
        }

        private BigInteger wanted(long before) {
            if (verb.equals("INCRBY")) {
                return BigInteger.valueOf(before).add(BigInteger.valueOf(operand));
            }
            return field.signed ? BigInteger.valueOf(operand) : new BigInteger(Long.toUnsignedString(operand));
        }
    }

    private BitFields() {}

    static Answer run(Keyspace keyspace, Words words) {
        keyspace.spend((long) STEPS_OF_WORD * words.size());
        List<Access> accesses = accesses(words);
        long lastWritten = accesses.stream()
                .filter(access -> !access.verb.equals("GET"))
                .mapToLong(access -> access.field.offset + access.field.bits - 1)
                .max()
                .orElse(-1);
        if (lastWritten >= 0 && words.is(0, "BITFIELD_RO")) {
            throw new CommandError("ERR BITFIELD_RO only supports the GET subcommand");
        }
        byte[] key = words.get(1);
        keyspace.requireRead(key);
        keyspace.length(key);
        boolean hasChanged = false;
        if (lastWritten >= 0) {
            StringCommands.requireRoom(keyspace, key, lastWritten / 8, 1);
            hasChanged = BitCommands.writeIfChanged(
                    keyspace, key, (int) (lastWritten / 8), BitCommands.window(keyspace, key, lastWritten / 8, 1));
        }
        // Each write would copy a string in one piece, so all accesses share one.
        long from = accesses.stream()
                .mapToLong(access -> access.field.offset / 8)
                .min()
                .orElse(0);
        long to = Math.min(accesses.stream().mapToLong(Access::end).max().orElse(0), keyspace.length(key));
        List<Answer> answers = new ArrayList<>();
        if (keyspace.kind(key) != Kind.CHUNKED) {
            hasChanged |= apply(keyspace, key, accesses, Math.min(from, to), to, answers);
        } else {
            for (Access access : accesses) {
                long end = Math.min(access.end(), to);
                hasChanged |=
                        apply(keyspace, key, List.of(access), Math.min(access.field.offset / 8, end), end, answers);
            }
        }
        if (hasChanged) {
            keyspace.notify('$', "setbit", key);
        }
        return Answer.array(answers);
    }

    /** Applies the accesses to the bytes between two offsets, and returns whether those have changed. */
    private static boolean apply(
            Keyspace keyspace, byte[] key, List<Access> accesses, long from, long to, List<Answer> answers) {
        byte[] window = keyspace.read(key, (int) from, (int) to);
        accesses.forEach(access -> answers.add(access.within(from).applyTo(window)));
        return BitCommands.writeIfChanged(keyspace, key, (int) from, window);
    }

    private static List<Access> accesses(Words words) {
        List<Access> accesses = new ArrayList<>();
        String overflow = "WRAP";
        for (int at = 2; at < words.size(); at++) {
            String verb = words.option(at);
            switch (verb) {
                case "OVERFLOW" -> overflow = overflow(words.option(++at));
                case "GET", "SET", "INCRBY" -> {
                    byte[] type = words.get(++at);
                    byte[] place = words.get(++at);
                    byte[] operand = verb.equals("GET") ? Numbers.bytes(0) : words.get(++at);
                    Field field = Field.of(type, place);
                    accesses.add(new Access(verb, field, Numbers.integer(operand, Numbers.NO_INTEGER), overflow));
                }
                default -> throw CommandError.syntax();
            }
        }
        return accesses;
    }

    private static String overflow(String rule) {
        return switch (rule) {
            case "WRAP", "SAT", "FAIL" -> rule;
            default -> throw new CommandError("ERR Invalid OVERFLOW type specified");
        };
    }

    private static boolean startsWith(byte[] word, char first) {
        return word.length > 0 && word[0] == first;
    }

    private static byte[] rest(byte[] word) {
        return Arrays.copyOfRange(word, 1, word.length);
    }
}
