package dev.kvorum.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Numbers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between answers and Lua's values by Redis's rules, for the protocol that the script has chosen. */
record Answers(LuaStack stack, int protocol) {

    private static final int MAX_DEPTH = Answer.MAX_DEPTH - 8;

    /** About the heap for an element of an answer, without its bytes. */
    private static final int ELEMENT_BYTES = 48;

    /** A string as one line of RESP. */
    static String line(LuaStack stack, int at) {
        return new String(stack.bytes(at), UTF_8).replace('\r', ' ').replace('\n', ' ');
    }

    int push(Answer answer) {
        stack.reserve();
        boolean typed = protocol == 3;
        return switch (answer) {
            case Answer.Bulk(byte[] bytes) -> stack.push(bytes);
            case Answer.Int(long value) -> stack.push((double) value);
            case Answer.Nil _, Answer.NilArray _ -> typed ? stack.pushNil() : stack.pushBoolean(false);
            case Answer.Status(String text) -> pushText("ok", text);
            case Answer.Failure(String line) -> pushText("err", line);
            case Answer.Array(List<Answer> all) -> pushArray(all);
            case Answer.Members(List<Answer> all) -> typed ? pushKeyed("set", all, 1) : pushArray(all);
            case Answer.Pairs(List<Answer> all) -> typed ? pushKeyed("map", all, 2) : pushArray(all);
            case Answer.Real(double value) ->
                typed ? stack.pushField("double", () -> stack.push(value)) : stack.push(Numbers.format(value));
            case Answer.Bool(boolean value) -> typed ? stack.pushBoolean(value) : stack.push(value ? 1 : 0);
            case Answer.BigNumber(String digits) -> typed ? pushText("big_number", digits) : stack.push(digits);
            case Answer.Verbatim verbatim -> push(verbatim.text());
            case Answer.Streamed _ -> throw new IllegalArgumentException("a script gets whole answers");
        };
    }

    private int pushText(String field, String text) {
        return stack.pushField(field, () -> stack.push(text.getBytes(UTF_8)));
    }

    private int pushArray(List<Answer> elements) {
        stack.pushTable(elements.size());
        int position = 0;
        for (Answer element : elements) {
            push(element);
            stack.setAt(-2, ++position);
        }
        return 1;
    }

    private int pushKeyed(String field, List<Answer> elements, int step) {
        return stack.pushField(field, () -> {
            stack.pushTable(0);
            for (int at = 0; at < elements.size(); at += step) {
                new Answers(stack, 2).push(elements.get(at)); // never nil, which cannot be a key
                push(step == 1 ? new Answer.Bool(true) : elements.get(at + 1));
                stack.set(-3);
            }
        });
    }

    /** Takes the value on top of the stack. */
    Answer pop(int depth) {
        stack.reserve();
        stack.meter.copy(ELEMENT_BYTES);
        int at = stack.top();
        Answer answer = switch (stack.type(at)) {
            case LuaStack.STRING -> Answer.bulk(stack.bytes(at));
            case LuaStack.NUMBER -> Answer.integer((long) stack.number(at));
            case LuaStack.BOOLEAN ->
                protocol == 3 ? new Answer.Bool(stack.isTrue(at)) : stack.isTrue(at) ? Answer.ONE : Answer.NIL;
            case LuaStack.TABLE ->
                depth < MAX_DEPTH ? table(at, depth + 1) : Answer.error("ERR reached lua stack limit");
            default -> Answer.NIL;
        };
        stack.cutTo(at - 1);
        return answer;
    }

    private Answer table(int table, int depth) {
        Answer tagged = stack.shape(table).highest() < 0 ? tagged(table, depth) : null;
        if (tagged != null) {
            return tagged;
        }
        List<Answer> elements = new ArrayList<>();
        for (stack.getAt(table, 1); !stack.isAbsent(-1); stack.getAt(table, elements.size() + 1)) {
            elements.add(pop(depth));
        }
        return Answer.array(elements);
    }

    private @Nullable Answer tagged(int table, int depth) {
        if (has(table, "err", LuaStack.STRING)) {
            return Answer.error(line(stack, -1));
        } else if (has(table, "ok", LuaStack.STRING)) {
            return new Answer.Status(line(stack, -1));
        } else if (has(table, "double", LuaStack.NUMBER)) {
            return Answer.real(stack.number(-1));
        } else if (has(table, "big_number", LuaStack.STRING)) {
            return new Answer.BigNumber(line(stack, -1));
        } else if (has(table, "map", LuaStack.TABLE)) {
            return new Answer.Pairs(entries(table + 1, 2, depth));
        } else if (has(table, "set", LuaStack.TABLE)) {
            return new Answer.Members(entries(table + 1, 1, depth));
        }
        return has(table, "verbatim_string", LuaStack.TABLE) ? verbatim(table + 1) : null;
    }

    /** Leaves the field right above its table. */
    private boolean has(int table, String field, int type) {
        stack.cutTo(table);
        return stack.get(table, field) == type;
    }

    private @Nullable Answer verbatim(int table) {
        if (stack.get(table, "format") != LuaStack.STRING || stack.get(table, "string") != LuaStack.STRING) {
            return null;
        }
        String format = (stack.text(-2) + "   ").substring(0, 3).replaceAll("[^ -~]", " ");
        return new Answer.Verbatim(format, new Answer.Bulk(stack.bytes(-1)));
    }

    /** The keys of a table, each followed by its value if there are two parts. */
    private List<Answer> entries(int table, int parts, int depth) {
        List<Answer> elements = new ArrayList<>();
        for (stack.pushNil(); stack.next(table); stack.pop()) {
            for (int part = 1; part <= parts; part++) {
                stack.copy(table + part);
                elements.add(pop(depth));
            }
        }
        return elements;
    }
}
