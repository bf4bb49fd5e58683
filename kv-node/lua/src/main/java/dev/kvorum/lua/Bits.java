package dev.kvorum.lua;

import java.util.HexFormat;
import java.util.function.IntBinaryOperator;

/** The library {@code bit}: operations on signed integers of 32 bits. */
record Bits(LuaStack stack) {

    void addTo(Functions functions) {
        functions.add("bit", "tobit", () -> stack.push(bits(1)));
        functions.add("bit", "bnot", () -> stack.push(~bits(1)));
        functions.add("bit", "bswap", () -> stack.push(Integer.reverseBytes(bits(1))));
        functions.add("bit", "band", () -> fold((a, b) -> a & b));
        functions.add("bit", "bor", () -> fold((a, b) -> a | b));
        functions.add("bit", "bxor", () -> fold((a, b) -> a ^ b));
        functions.add("bit", "lshift", () -> stack.push(bits(1) << bits(2)));
        functions.add("bit", "rshift", () -> stack.push(bits(1) >>> bits(2)));
        functions.add("bit", "arshift", () -> stack.push(bits(1) >> bits(2)));
        functions.add("bit", "rol", () -> stack.push(Integer.rotateLeft(bits(1), bits(2))));
        functions.add("bit", "ror", () -> stack.push(Integer.rotateRight(bits(1), bits(2))));
        functions.add("bit", "tohex", this::tohex);
    }

    /** The sum rounds the number and leaves it, modulo 2^32, in the low bits. */
    private int bits(int at) {
        return (int) Double.doubleToRawLongBits(stack.number(at) + 0x1.8p52);
    }

    private int fold(IntBinaryOperator operator) {
        int result = bits(1);
        for (int at = stack.top(); at > 1; at--) {
            stack.meter.spend(1);
            result = operator.applyAsInt(result, bits(at));
        }
        return stack.push(result);
    }

    private int tohex() {
        int digits = stack.isAbsent(2) ? 8 : Math.clamp(bits(2), -8, 8);
        HexFormat format = digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
        return stack.push(format.toHexDigits(bits(1), Math.abs(digits)));
    }
}
