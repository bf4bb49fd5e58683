package dev.kvorum.server.resp.tools.tracking;

import dev.kvorum.core.node.connection.Connection;
import dev.kvorum.core.node.tracking.ClientCache;
import dev.kvorum.core.pubsub.ChannelRights;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some invalidation messages for one client.
 *
 * @param isAll whether it must drop its whole cache first
 * @param messages the names in each
 */
record Invalidation(boolean isAll, List<List<byte[]>> messages) {

    static final Invalidation ALL = new Invalidation(true, List.of());
    static final Invalidation NONE = new Invalidation(false, List.of());

    private static final int NAME_BYTES = 32;

    static Invalidation of(ClientCache.Invalidations due) {
        return new Invalidation(
                due.isAll(),
                due.messages().stream()
                        .map(keys -> keys.stream().map(Key::bytes).toList())
                        .toList());
    }

    static Invalidation read(WireReader in) {
        return new Invalidation(in.getByte() == 1, in.getList(1, _ -> in.getList(1, WireReader::getBytes)));
    }

    void write(WireWriter out) {
        out.putByte(isAll ? 1 : 0).putList(messages, names -> out.putList(names, out::putBytes));
    }

    boolean isEmpty() {
        return !isAll && messages.isEmpty();
    }

    int names() {
        return messages.stream().mapToInt(List::size).sum();
    }

    int sizeBytes() {
        return messages.stream()
                .flatMap(List::stream)
                .mapToInt(name -> NAME_BYTES + name.length)
                .sum();
    }

    /** Sends them behind the connection's replies, or disconnects it. Returns false in that case. */
    boolean pushTo(RespConnection connection) {
        // As in Redis, a RESP2 client can only get them as a subscriber. Its version may change before they leave.
        boolean isSubscribed = connection.listening().isSubscribed();
        Reply push = out -> {
            boolean isResp2 = connection.client().version() == 2;
            if (isAll && (isSubscribed || !isResp2)) {
                writeMessage(null, isResp2, out);
            }
            if (isSubscribed || !isResp2) {
                messages.forEach(names -> writeMessage(names, isResp2, out));
            }
        };
        boolean isSent = isEmpty() || connection.listening().push(new Reply.Sized(sizeBytes(), push));
        if (!isSent) {
            connection.tell(Connection::expel);
        }
        return isSent;
    }

    private static void writeMessage(@Nullable List<byte[]> names, boolean isResp2, RespWriter out) {
        out.push(isResp2 ? 3 : 2);
        if (isResp2) {
            out.bulk("message");
        }
        out.bulk(isResp2 ? ChannelRights.INVALIDATIONS : "invalidate");
        if (names == null) {
            out.nothing();
        } else {
            out.array(names.size());
            names.forEach(out::bulk);
        }
    }
}
