package dev.kvorum.lua;

import java.nio.ByteBuffer;

/** The library {@code cmsgpack}. As in Redis, a table that is nested more than 16 deep is packed as nil. */
record MessagePack(LuaStack stack) {

    private static final int MAX_PACKED_DEPTH = 16;
    private static final int MAX_UNPACKED_DEPTH = 1_000;

    void addTo(Functions functions) {
        functions.add("cmsgpack", "pack", this::pack);
        functions.add("cmsgpack", "unpack", () -> unpack(Integer.MAX_VALUE, 0) - 1);
        functions.add("cmsgpack", "unpack_one", () -> unpack(1, stack.integer(2, 0)));
        functions.add("cmsgpack", "unpack_limit", () -> unpack((int) stack.number(2), stack.integer(3, 0)));
    }

    private int pack() {
        int count = stack.top();
        if (count == 0) {
            throw stack.badArgument(0, "MessagePack pack needs input.");
        }
        var out = new StringBuilder();
        for (int at = 1; at <= count; at++) {
            stack.copy(at);
            write(out, 0);
        }
        return stack.push(out);
    }

    /** Writes the value on top of the stack, and pops it. */
    private void write(StringBuilder out, int depth) {
        stack.reserve();
        int type = stack.type(-1);
        switch (type == LuaStack.TABLE && depth == MAX_PACKED_DEPTH ? LuaStack.NIL : type) {
            case LuaStack.BOOLEAN -> put(out, stack.isTrue(-1) ? 0xc3 : 0xc2, 0, 0);
            case LuaStack.NUMBER -> writeNumber(stack.number(-1), out);
            case LuaStack.STRING -> writeString(stack.text(-1), out);
            case LuaStack.TABLE -> writeTable(stack.top(), out, depth + 1);
            default -> put(out, 0xc0, 0, 0);
        }
        stack.pop();
        stack.checkLength(out.length());
    }

    private static void writeNumber(double number, StringBuilder out) {
        long whole = (long) number;
        if ((double) whole != number || number >= 0x1p63) {
            if ((float) number == number) {
                put(out, 0xca, Float.floatToIntBits((float) number), 4);
            } else {
                put(out, 0xcb, Double.doubleToRawLongBits(number), 8);
            }
        } else if (whole >= -32 && whole < 128) {
            put(out, (int) whole & 0xff, 0, 0);
        } else {
            int width = width(whole < 0 ? ~whole << 1 : whole);
            put(out, (whole < 0 ? 0xd0 : 0xcc) + width, whole, 1 << width);
        }
    }

    private static void writeString(String text, StringBuilder out) {
        int width = width(text.length());
        if (text.length() < 32) {
            put(out, 0xa0 + text.length(), 0, 0);
        } else {
            put(out, 0xd9 + width, text.length(), 1 << width);
        }
        out.append(text);
    }

    private void writeTable(int table, StringBuilder out, int depth) {
        LuaStack.Shape shape = stack.shape(table);
        if (shape.highest() == shape.keys()) {
            putCount(out, 0x90, 0xdc, shape.keys());
            for (int position = 1; position <= shape.keys(); position++) {
                stack.getAt(table, position);
                write(out, depth);
            }
            return;
        }
        putCount(out, 0x80, 0xde, shape.keys());
        for (stack.pushNil(); stack.next(table); write(out, depth)) {
            stack.copy(-2);
            write(out, depth);
        }
    }

    /** 0 to 3 for an unsigned value that needs 1, 2, 4 or 8 bytes. */
    private static int width(long value) {
        return (value >>> 8) == 0 ? 0 : (value >>> 16) == 0 ? 1 : (value >>> 32) == 0 ? 2 : 3;
    }

    private static void putCount(StringBuilder out, int shortTag, int longTag, int count) {
        if (count < 16) {
            put(out, shortTag + count, 0, 0);
        } else {
            put(out, count <= 0xffff ? longTag : longTag + 1, count, count <= 0xffff ? 2 : 4);
        }
    }

    private static void put(StringBuilder out, int tag, long value, int bytes) {
        out.append((char) tag);
        for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
            out.append((char) ((value >>> shift) & 0xff));
        }
    }

    /** Leaves the offset of the next value, or -1 at the end, and then up to {@code most} values. */
    private int unpack(int most, int offset) {
        ByteBuffer in = ByteBuffer.wrap(stack.bytes(1));
        if (offset < 0 || most < 0) {
            throw new LuaError("Invalid request to unpack with offset of " + offset + " and limit of " + most + ".");
        } else if (offset > in.limit()) {
            throw new LuaError("Start offset " + offset + " greater than input length " + in.limit() + ".");
        }
        in.position(offset);
        stack.cutTo(1);
        for (int count = 0; count < most && in.hasRemaining(); count++) {
            read(in, 0);
        }
        stack.push(in.hasRemaining() ? in.position() : -1);
        Api.REPLACE.call(stack.state, 1);
        return stack.top();
    }

    private void read(ByteBuffer in, int depth) {
        if (depth > MAX_UNPACKED_DEPTH) {
            throw new LuaError("Too many nested data structures in input.");
        }
        stack.reserve();
        int tag = (int) unsigned(in, 1);
        switch (tag >> 4) {
            case 0x8 -> readMap(in, tag & 15, depth);
            case 0x9 -> readArray(in, tag & 15, depth);
            case 0xa, 0xb -> stack.push(take(in, tag & 31));
            case 0xc, 0xd -> readTagged(in, tag, depth);
            default -> stack.push((byte) tag);
        }
    }

    private void readTagged(ByteBuffer in, int tag, int depth) {
        int bytes = 1 << (tag & 3);
        switch (tag) {
            case 0xc0 -> stack.pushNil();
            case 0xc2, 0xc3 -> stack.pushBoolean(tag == 0xc3);
            case 0xca -> stack.push(Float.intBitsToFloat((int) unsigned(in, 4)));
            case 0xcb -> stack.push(Double.longBitsToDouble(unsigned(in, 8)));
            case 0xcc, 0xcd, 0xce, 0xcf -> stack.push(Struct.unsigned(unsigned(in, bytes)));
            case 0xd0, 0xd1, 0xd2, 0xd3 -> stack.push(Struct.signed(unsigned(in, bytes), bytes));
            case 0xd9, 0xda, 0xdb -> stack.push(take(in, unsigned(in, bytes / 2)));
            case 0xdc, 0xdd -> readArray(in, unsigned(in, bytes * 2), depth);
            case 0xde, 0xdf -> readMap(in, unsigned(in, bytes / 2), depth);
            default -> throw new LuaError("Bad data format in input.");
        }
    }

    private void readArray(ByteBuffer in, long count, int depth) {
        stack.pushTable(0);
        for (int position = 1; position <= count; position++) {
            read(in, depth + 1);
            stack.setAt(-2, position);
        }
    }

    private void readMap(ByteBuffer in, long count, int depth) {
        stack.pushTable(0);
        for (long left = count; left > 0; left--) {
            read(in, depth + 1);
            if (stack.isAbsent(-1) || (stack.type(-1) == LuaStack.NUMBER && Double.isNaN(stack.number(-1)))) {
                throw new LuaError("table index is nil or NaN");
            }
            read(in, depth + 1);
            stack.set(-3);
        }
    }

    private static long unsigned(ByteBuffer in, int bytes) {
        long value = 0;
        for (byte next : take(in, bytes)) {
            value = (value << 8) | (next & 0xff);
        }
        return value;
    }

    private static byte[] take(ByteBuffer in, long count) {
        if (count > in.remaining()) {
            throw new LuaError("Missing bytes in input.");
        }
        byte[] bytes = new byte[(int) count];
        in.get(bytes);
        return bytes;
    }
}
