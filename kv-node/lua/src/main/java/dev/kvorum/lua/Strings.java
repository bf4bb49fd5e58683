package dev.kvorum.lua;

/** The functions of the library {@code string} whose originals can run for long within one instruction. */
final class Strings {

    /** The place in the registry that keeps the last subject alive, so that no other string gets its address. */
    private static final int SUBJECT = -1;

    private final LuaStack stack;
    private long subjectAddress;
    private String subject = "";

    Strings(LuaStack stack) {
        this.stack = stack;
    }

    void addTo(Functions functions) {
        functions.add("string", "rep", this::rep);
        functions.add("string", "find", this::find);
        functions.add("string", "match", this::match);
        functions.add("host", "search", this::search);
        functions.add("host", "gsub", this::gsub);
    }

    private int rep() {
        String text = stack.text(1);
        int times = Math.max(0, (int) stack.number(2));
        stack.checkLength((long) text.length() * times);
        return stack.push(text.repeat(times));
    }

    /** A loop over the matches in one text copies that text only once. */
    private Match newMatch() {
        long address = stack.address(1);
        if (address != subjectAddress) {
            subject = stack.text(1);
            subjectAddress = address;
            stack.copy(1);
            stack.setAt(LuaStack.REGISTRY, SUBJECT);
        }
        return new Match(subject, stack.text(2), stack.meter);
    }

    private int start() {
        long position = stack.integer(3, 1);
        return Math.clamp(position < 0 ? position + subject.length() : position - 1, 0, subject.length());
    }

    private int find() {
        Match match = newMatch();
        boolean found = (stack.isTrue(4) || match.isPlain()) ? match.findPlain(start()) : match.find(start());
        return found ? pushBounds(match) + pushCaptures(match, 0) : stack.pushNil();
    }

    private int match() {
        Match match = newMatch();
        return match.find(start()) ? pushCaptures(match, 1) : stack.pushNil();
    }

    /** One step of {@code gmatch} or {@code gsub}: the bounds of the next match, and then what {@code match} gives. */
    private int search() {
        Match match = newMatch();
        return match.find(stack.integer(3, 1) - 1) ? pushBounds(match) + pushCaptures(match, 1) : 0;
    }

    private int pushBounds(Match match) {
        return stack.push(match.start() + 1) + stack.push(match.end());
    }

    private int pushCaptures(Match match, int least) {
        int count = Math.max(least, match.captures());
        for (int number = 0; number < count; number++) {
            stack.reserve();
            if (match.isPosition(number)) {
                stack.push(Integer.parseInt(match.capture(number)));
            } else {
                stack.push(match.capture(number));
            }
        }
        return count;
    }

    private int gsub() {
        Match match = newMatch();
        String replacement = stack.text(3);
        int most = Math.min(stack.integer(4, Integer.MAX_VALUE), match.isAnchored() ? 1 : Integer.MAX_VALUE);
        var out = new StringBuilder();
        int count = 0;
        int copied = 0;
        for (int at = 0; count < most && match.find(at); at = Math.max(copied, match.start() + 1)) {
            replace(match, replacement, out.append(subject, copied, match.start()));
            copied = match.end();
            count++;
        }
        return stack.push(out.append(subject, copied, subject.length())) + stack.push(count);
    }

    private void replace(Match match, String replacement, StringBuilder out) {
        stack.meter.spend(1L + replacement.length() / 4);
        for (int at = 0; at < replacement.length(); at++) {
            boolean escaped = replacement.charAt(at) == '%';
            char next = escaped && ++at == replacement.length() ? '\0' : replacement.charAt(at);
            if (escaped && next == '0') {
                out.append(subject, match.start(), match.end());
            } else if (escaped && next >= '1' && next <= '9') {
                out.append(match.capture(next - '1'));
            } else {
                out.append(next);
            }
            stack.checkLength(out.length());
        }
    }
}
