package dev.kvorum.lua;

import dev.kvorum.core.resp.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The library {@code cjson}: its settings, which last for one script, and its encoder. */
final class Json {

    private static final int MAX_DEPTH = 1_000;
    private static final int MAX_DIGITS = 14;

    /** The characters that JSON writes as a backslash and the letter at the same place of {@link #LETTERS}. */
    static final String ESCAPED = "\"\\/\b\f\n\r\t";

    static final String LETTERS = "\"\\/bfnrt";

    /** Switches have the values 0 and 1, and 2 for {@code "null"}. */
    private enum Setting {
        ENCODE_MAX_DEPTH(MAX_DEPTH),
        DECODE_MAX_DEPTH(MAX_DEPTH),
        ENCODE_NUMBER_PRECISION(MAX_DIGITS),
        ENCODE_INVALID_NUMBERS(0),
        DECODE_INVALID_NUMBERS(1),
        ENCODE_KEEP_BUFFER(1),
        ENCODE_SPARSE_ARRAY(0);

        final int standard;

        Setting(int standard) {
            this.standard = standard;
        }
    }

    private final LuaStack stack;
    private final Map<Setting, Integer> changed = new HashMap<>();
    private int sparseRatio;
    private int sparseSafe;

    Json(LuaStack stack, Functions functions) {
        this.stack = stack;
        functions.add("cjson", "encode", this::encode);
        functions.add("cjson", "decode", this::decode);
        for (Setting setting : Setting.values()) {
            String name = setting.name().toLowerCase(Locale.ROOT);
            functions.add("cjson", name, () -> setting.standard > 1 ? setNumber(setting) : setSwitch(setting));
        }
    }

    void reset() {
        changed.clear();
        sparseRatio = 2;
        sparseSafe = 10;
    }

    private int get(Setting setting) {
        return changed.getOrDefault(setting, setting.standard);
    }

    private int setNumber(Setting setting) {
        changed.put(setting, Math.clamp(stack.integer(1, get(setting)), 1, setting.standard));
        return stack.push(get(setting));
    }

    private int setSwitch(Setting setting) {
        if (!stack.isAbsent(1)) {
            String word = stack.type(1) != LuaStack.BOOLEAN ? stack.text(1) : stack.isTrue(1) ? "on" : "off";
            int value = List.of("off", "on", "null").indexOf(word);
            if (value < 0) {
                throw stack.badArgument(1, "invalid option");
            }
            changed.put(setting, value);
        }
        if (setting != Setting.ENCODE_SPARSE_ARRAY) {
            return get(setting) == 2 ? stack.push("null") : stack.pushBoolean(get(setting) == 1);
        }
        sparseRatio = stack.integer(2, sparseRatio);
        sparseSafe = stack.integer(3, sparseSafe);
        return stack.pushBoolean(get(setting) != 0) + stack.push(sparseRatio) + stack.push(sparseSafe);
    }

    private void expectOneArgument() {
        if (stack.top() != 1) {
            throw stack.badArgument(1, "expected 1 argument");
        }
    }

    private int decode() {
        expectOneArgument();
        boolean lenient = get(Setting.DECODE_INVALID_NUMBERS) != 0;
        new JsonReader(stack, stack.text(1), get(Setting.DECODE_MAX_DEPTH), lenient).pushDocument();
        return 1;
    }

    private int encode() {
        expectOneArgument();
        var out = new StringBuilder();
        write(out, 0);
        stack.checkLength(out.length());
        return stack.push(out);
    }

    /** Writes the value on top of the stack, and pops it. */
    private void write(StringBuilder out, int depth) {
        int table = writeUnlessTable(out);
        if (table > 0) {
            writeTable(table, out, depth + 1);
        }
        stack.pop();
    }

    /** Returns the place of a table, or else 0. Its large frame is gone before the recursion goes deeper. */
    private int writeUnlessTable(StringBuilder out) {
        stack.reserve();
        stack.checkLength(out.length());
        switch (stack.type(-1)) {
            case LuaStack.NIL, LuaStack.NULL -> out.append("null");
            case LuaStack.BOOLEAN -> out.append(stack.isTrue(-1));
            case LuaStack.NUMBER -> out.append(number(stack.number(-1)));
            case LuaStack.STRING -> quote(stack.text(-1), out);
            case LuaStack.TABLE -> {
                return stack.top();
            }
            default -> throw refusal(-1, "type not supported");
        }
        return 0;
    }

    private void writeTable(int table, StringBuilder out, int depth) {
        if (depth > get(Setting.ENCODE_MAX_DEPTH)) {
            throw new LuaError(String.format(Locale.ROOT, "Cannot serialise, excessive nesting (%d)", depth));
        }
        LuaStack.Shape shape = stack.shape(table);
        boolean sparse = sparseRatio > 0 && shape.highest() > Math.max(sparseSafe, (long) shape.keys() * sparseRatio);
        if (sparse && get(Setting.ENCODE_SPARSE_ARRAY) == 0) {
            throw refusal(table, "excessively sparse array");
        } else if (sparse || shape.highest() <= 0) {
            writeObject(table, out, depth);
            return;
        }
        for (int position = 1; position <= shape.highest(); position++) {
            stack.getAt(table, position);
            write(out.append(position == 1 ? '[' : ','), depth);
        }
        out.append(']');
    }

    private void writeObject(int table, StringBuilder out, int depth) {
        out.append('{');
        stack.pushNil();
        for (String comma = ""; stack.next(table); comma = ",") {
            if (!stack.isText(-2)) {
                throw refusal(-2, "table key must be a number or string");
            }
            quote(stack.type(-2) == LuaStack.NUMBER ? number(stack.number(-2)) : stack.text(-2), out.append(comma));
            write(out.append(':'), depth);
        }
        out.append('}');
    }

    private String number(double value) {
        if (!Double.isFinite(value)) {
            return switch (get(Setting.ENCODE_INVALID_NUMBERS)) {
                case 0 -> throw new LuaError("Cannot serialise number: must not be NaN or Inf");
                case 1 -> Numbers.format(value);
                default -> "null";
            };
        }
        int digits = get(Setting.ENCODE_NUMBER_PRECISION);
        stack.push(
                digits == MAX_DIGITS
                        ? value
                        : new BigDecimal(value).round(new MathContext(digits)).doubleValue());
        String text = stack.text(-1);
        stack.pop();
        return text;
    }

    private void quote(String text, StringBuilder out) {
        out.append('"');
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c >= ' ' && c != '"' && c != '\\' && c != '/' && c != 127) {
                out.append(c);
                continue;
            }
            int known = ESCAPED.indexOf(c);
            out.append('\\').append(known < 0 ? 'u' : LETTERS.charAt(known));
            out.append(known < 0 ? HexFormat.of().toHexDigits(c) : "");
            stack.meter.spend(1);
            stack.checkLength(out.length());
        }
        out.append('"');
    }

    private LuaError refusal(int at, String why) {
        return new LuaError("Cannot serialise " + stack.typeName(at) + ": " + why);
    }
}
