package dev.kvorum.server.resp.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * What keeps a library from sending its unanswered commands again after a close. RESP has no word for that, and no
 * single way suits all libraries (decision 0019).
 */
public final class UnansweredCommands {
    private static final String NOT_RUN = "not run, because an earlier write has failed\r\n";

    /** No reply begins with a letter. */
    private static final ByteBuf PROTOCOL_ERROR = shared("Unanswered commands were " + NOT_RUN);

    /** Lettuce ignores the errors for which it has no command. */
    private static final ByteBuf ERRORS_IN_ADVANCE = shared(("-BUSY overloaded " + NOT_RUN).repeat(4_096));

    private UnansweredCommands() {}

    /** The bytes to send behind the last reply. There are none for a library that is not known to resend commands. */
    public static ByteBuf failureFor(RespClient client) {
        String library = client.library();
        if (library.startsWith("ioredis") || library.startsWith("iovalkey")) {
            return PROTOCOL_ERROR.duplicate();
        }
        return library.startsWith("Lettuce") ? ERRORS_IN_ADVANCE.duplicate() : Unpooled.EMPTY_BUFFER;
    }

    private static ByteBuf shared(String text) {
        return Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII)));
    }
}
