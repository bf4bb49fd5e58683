package dev.kvorum.lua;

/** Ends a Java function with an error that the script can catch. */
final class LuaError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Whether the text is a whole error line, which is raised as the table {@code {err = line}}. */
    final boolean isReply;

    final String text;

    LuaError(String text) {
        this(text, false);
    }

    private LuaError(String text, boolean isReply) {
        super(null, null, false, false);
        this.text = text;
        this.isReply = isReply;
    }

    static LuaError reply(String line) {
        return new LuaError(line, true);
    }
}
