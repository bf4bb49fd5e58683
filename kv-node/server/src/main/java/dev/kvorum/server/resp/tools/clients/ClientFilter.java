package dev.kvorum.server.resp.tools.clients;

import dev.kvorum.core.access.User;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.RespClient;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses among the connections of one user. A condition that is null or empty is met by all.
 *
 * @param type as Redis names it; no connection is a {@code master} or a {@code replica}
 * @param exceptId a connection that is left out, or 0
 */
record ClientFilter(
        String user,
        Set<Long> ids,
        @Nullable String type,
        @Nullable String address,
        @Nullable String localAddress,
        long minAgeSeconds,
        long exceptId) {

    static ClientFilter listing(String user, Set<Long> ids, @Nullable String type) {
        return new ClientFilter(user, ids, type, null, null, 0, 0);
    }

    ClientFilter except(long id) {
        return new ClientFilter(user, ids, type, address, localAddress, minAgeSeconds, id);
    }

    /** Called on the connection's event loop. */
    boolean matches(RespConnection connection) {
        RespClient client = connection.client();
        return isOfUser(connection)
                && (ids.isEmpty() || ids.contains(client.id()))
                && client.id() != exceptId
                && (type == null || type.equals(connection.listening().isSubscribed() ? "pubsub" : "normal"))
                && (address == null || address.equals(client.address()))
                && (localAddress == null || localAddress.equals(client.localAddress()))
                && (minAgeSeconds == 0 || client.ageSeconds(connection.loop().nowMs()) >= minAgeSeconds);
    }

    /** A connection with a revoked password still belongs to its user, who may want to be sure of its end. */
    private boolean isOfUser(RespConnection connection) {
        ConnectionAuth visitor = connection.admission().visitor();
        if (visitor.isRevoked()) {
            return !user.equals(User.ANY_NAME) && user.equals(visitor.name());
        }
        return connection.admission().userName().equals(user)
                && (!user.equals(User.ANY_NAME) || visitor.hasNoCredentials());
    }

    void write(WireWriter out) {
        out.putText(user).putVar(ids.size());
        ids.forEach(out::putVar);
        write(type, out);
        write(address, out);
        write(localAddress, out);
        out.putVar(minAgeSeconds).putVar(exceptId);
    }

    static ClientFilter read(WireReader in) {
        return new ClientFilter(
                in.getText(),
                Set.copyOf(in.getList(1, WireReader::getVar)),
                optional(in),
                optional(in),
                optional(in),
                in.getVar(),
                in.getVar());
    }

    private static void write(@Nullable String text, WireWriter out) {
        if (text == null) {
            out.putByte(0);
        } else {
            out.putByte(1).putText(text);
        }
    }

    private static @Nullable String optional(WireReader in) {
        return in.getByte() == 0 ? null : in.getText();
    }
}
