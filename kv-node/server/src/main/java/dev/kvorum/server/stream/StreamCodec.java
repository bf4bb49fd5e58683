package dev.kvorum.server.stream;

import dev.kvorum.core.node.link.Frames;
import dev.kvorum.core.node.link.Handshake;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.stream.StreamMessage.Chunk;
import dev.kvorum.server.stream.StreamMessage.Confirmed;
import dev.kvorum.server.stream.StreamMessage.Greeted;
import dev.kvorum.server.stream.StreamMessage.Refused;
import dev.kvorum.server.stream.StreamMessage.Request;
import dev.kvorum.server.stream.StreamMessage.Waiting;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Puts each {@link StreamMessage} into a frame as {@link Frames} describes it. The
 * content begins with a byte for the kind of message, except that of a handshake, which is the same as on a link.
 */
final class StreamCodec {

    private static final int REQUEST = 1;
    private static final int CHUNK = 2;
    private static final int WAITING = 4;
    private static final int CONFIRMED = 5;
    private static final int REFUSED = 6;

    /** The length, the checksum and the kind. */
    private static final int HEAD_BYTES = 2 * Integer.BYTES + 1;

    private StreamCodec() {}

    /** The handler that cuts the bytes of one connection into what {@link #read} takes. */
    static ChannelHandler framer() {
        var framer = new LengthFieldBasedFrameDecoder(
                HEAD_BYTES + StreamMessage.CHUNK_BYTES, 0, Integer.BYTES, 0, Integer.BYTES);
        framer.setCumulator(ByteToMessageDecoder.COMPOSITE_CUMULATOR);
        return framer;
    }

    static ByteBuf write(StreamMessage message) {
        return switch (message) {
            case Greeted(Handshake handshake) -> frame(handshake::write);
            case Request request -> frame(out -> write(request, out));
            case Chunk(ByteBuf bytes) -> chunk(bytes);
            case Waiting() -> frame(out -> out.putByte(WAITING));
            case Confirmed(long horizonMs) ->
                frame(out -> out.putByte(CONFIRMED).putLong(horizonMs));
            case Refused() -> frame(out -> out.putByte(REFUSED));
        };
    }

    private static ByteBuf frame(Consumer<WireWriter> content) {
        return Unpooled.wrappedBuffer(Frames.frame(content));
    }

    private static void write(Request request, WireWriter out) {
        out.putByte(REQUEST).putLong(request.id());
        request.slots().write(out);
        out.putLong(request.epoch()).putLong(request.bytesPerSecond());
    }

    private static ByteBuf chunk(ByteBuf bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(CHUNK);
        checksum.update(bytes.nioBuffer());
        ByteBuf head = bytes.alloc()
                .directBuffer(HEAD_BYTES)
                .writeInt(Integer.BYTES + 1 + bytes.readableBytes())
                .writeInt((int) checksum.getValue())
                .writeByte(CHUNK);
        return Unpooled.wrappedBuffer(head, bytes.retain());
    }

    /**
     * Reads a frame from its checksum on. A chunk shares the frame's bytes, and retains them.
     *
     * @throws MalformedException if the frame is damaged or holds no message
     */
    static StreamMessage read(ByteBuf frame) {
        check(frame);
        int kind = frame.getByte(frame.readerIndex());
        if (kind == CHUNK) {
            return new Chunk(frame.skipBytes(1).retainedSlice());
        }
        byte[] content = ByteBufUtil.getBytes(frame);
        WireReader fields = new WireReader(content, 1, content.length - 1);
        return switch (kind) {
            case REQUEST -> readRequest(fields);
            case WAITING -> new Waiting();
            case CONFIRMED -> new Confirmed(fields.getLong());
            case REFUSED -> new Refused();
            default -> new Greeted(Handshake.read(new WireReader(content)));
        };
    }

    private static void check(ByteBuf frame) {
        if (frame.readableBytes() <= Integer.BYTES) {
            throw new MalformedException("a frame of " + frame.readableBytes() + " bytes");
        }
        int expected = frame.readInt();
        CRC32C checksum = new CRC32C();
        for (ByteBuffer part : frame.nioBuffers()) {
            checksum.update(part);
        }
        if ((int) checksum.getValue() != expected) {
            throw new MalformedException("a frame whose checksum does not match");
        }
    }

    private static Request readRequest(WireReader in) {
        Request request = new Request(in.getLong(), SlotRange.read(in), in.getLong(), in.getLong());
        if (request.bytesPerSecond() < 0) {
            throw new MalformedException("a limit of " + request.bytesPerSecond() + " bytes a second");
        }
        return request;
    }
}
