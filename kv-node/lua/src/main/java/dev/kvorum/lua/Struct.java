package dev.kvorum.lua;

/** One call of the library {@code struct}, which walks a format. Sizes and order are those of Redis on amd64. */
final class Struct {

    private static final int MAX_INTEGER_BYTES = 32;

    private final LuaStack stack;
    private final String format;
    private int at;
    private boolean bigEndian;
    private int alignment = 1;
    private char option;
    private int size;

    private Struct(LuaStack stack) {
        this.stack = stack;
        this.format = stack.text(1);
    }

    static void addTo(Functions functions, LuaStack stack) {
        functions.add("struct", "pack", () -> new Struct(stack).pack());
        functions.add("struct", "unpack", () -> new Struct(stack).unpack());
        functions.add("struct", "size", () -> new Struct(stack).size());
    }

    static double unsigned(long bits) {
        return bits >= 0 ? (double) bits : 2 * (double) ((bits >>> 1) | (bits & 1));
    }

    static double signed(long bits, int bytes) {
        int spare = Math.max(0, 64 - 8 * bytes);
        return (double) ((bits << spare) >> spare);
    }

    /** Goes to the next option that stands for data. */
    private boolean next() {
        while (at < format.length()) {
            stack.meter.spend(2);
            option = format.charAt(at++);
            if (option == '>' || option == '<') {
                bigEndian = option == '>';
            } else if (option == '!') {
                alignment = count(8, Integer.MAX_VALUE);
                if (Integer.bitCount(alignment) != 1) {
                    throw new LuaError("alignment " + alignment + " is not a power of 2");
                }
            } else if (option != ' ') {
                size = sizeOfOption();
                return true;
            }
        }
        return false;
    }

    private int sizeOfOption() {
        return switch (option) {
            case 'b', 'B', 'x' -> 1;
            case 'h', 'H' -> 2;
            case 'f' -> 4;
            case 'l', 'L', 'T', 'd' -> 8;
            case 'i', 'I' -> count(4, MAX_INTEGER_BYTES);
            case 'c' -> count(1, Integer.MAX_VALUE);
            case 's' -> 0;
            default -> throw stack.badArgument(1, "invalid format option '" + option + "'");
        };
    }

    private int count(int otherwise, int most) {
        int first = at;
        long count = 0;
        while (at < format.length() && Character.isDigit(format.charAt(at))) {
            count = count * 10 + (format.charAt(at++) - '0');
            if (count > most) {
                throw new LuaError("integral size " + count + " is larger than limit of " + most);
            }
        }
        return at == first ? otherwise : (int) count;
    }

    private int padding(long offset) {
        int unit = Math.min(size, alignment);
        return size == 0 || option == 'c' ? 0 : (int) (unit - (offset & (unit - 1))) & (unit - 1);
    }

    private int size() {
        long bytes = 0;
        while (next()) {
            if (size == 0) {
                throw stack.badArgument(1, "options 's' and 'c0' have no fixed size");
            }
            bytes += (long) padding(bytes) + size;
        }
        return stack.push((double) bytes);
    }

    private int pack() {
        var out = new StringBuilder();
        int argument = 2;
        while (next()) {
            out.repeat('\0', padding(out.length()));
            switch (option) {
                case 'x' -> out.append('\0');
                case 's' -> out.append(stack.text(argument++)).append('\0');
                case 'c' -> packText(argument++, out);
                default -> packNumber(stack.number(argument++), out);
            }
            stack.checkLength(out.length());
        }
        return stack.push(out);
    }

    private void packText(int argument, StringBuilder out) {
        String text = stack.text(argument);
        if (text.length() < size) {
            throw stack.badArgument(argument, "string too short");
        }
        out.append(text, 0, size == 0 ? text.length() : size);
    }

    private void packNumber(double number, StringBuilder out) {
        long bits = switch (option) {
            case 'f' -> Float.floatToRawIntBits((float) number);
            case 'd' -> Double.doubleToRawLongBits(number);
            default -> (long) (number < 0x1p63 ? number : number - 0x1p64);
        };
        for (int i = 0; i < size; i++) {
            int place = bigEndian ? size - 1 - i : i;
            out.append((char) (place < 8 ? (bits >>> (8 * place)) & 0xff : 0));
        }
    }

    private int unpack() {
        String input = stack.text(2);
        long offset = stack.integer(3, 1) - 1L;
        if (offset < 0) {
            throw stack.badArgument(3, "offset must be 1 or greater");
        }
        stack.cutTo(0);
        while (next()) {
            stack.reserve();
            offset += padding(offset);
            size = size == 0 ? variableSize(input, (int) offset) : size;
            if (size < 0 || offset + size > input.length()) {
                throw stack.badArgument(2, "data string too short");
            }
            pushField(input.substring((int) offset, (int) offset + size));
            offset += size;
        }
        stack.push((double) (offset + 1));
        return stack.top();
    }

    private int variableSize(String input, int offset) {
        if (option == 's') {
            int end = input.indexOf('\0', offset);
            if (end < 0) {
                throw new LuaError("unfinished string in data");
            }
            return end + 1 - offset;
        } else if (option != 'c') {
            return 0;
        } else if (stack.top() == 0 || !stack.isNumber(-1)) {
            throw new LuaError("format 'c0' needs a previous size");
        }
        int previous = (int) stack.number(-1);
        stack.pop();
        return previous;
    }

    private void pushField(String field) {
        switch (option) {
            case 'x' -> {}
            case 'c' -> stack.push(field);
            case 's' -> stack.push(field.substring(0, size - 1));
            case 'f' -> stack.push(Float.intBitsToFloat((int) bits(field)));
            case 'd' -> stack.push(Double.longBitsToDouble(bits(field)));
            default -> stack.push(Character.isLowerCase(option) ? signed(bits(field), size) : unsigned(bits(field)));
        }
    }

    private long bits(String field) {
        long bits = 0;
        for (int i = 0; i < size; i++) {
            bits = (bits << 8) | field.charAt(bigEndian ? i : size - 1 - i);
        }
        return bits;
    }
}
