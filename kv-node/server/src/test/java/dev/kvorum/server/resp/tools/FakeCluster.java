package dev.kvorum.server.resp.tools;

import dev.kvorum.core.access.User;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.FakeNode;
import dev.kvorum.server.door.FakePeers;
import dev.kvorum.server.door.FakeUsers;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.resp.RespDoor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** Three fake nodes that answer each other's inquiries, each with both RESP ports and a store of its own. */
class FakeCluster {

    record Node(DoorFixture fixture, int port, int endpoint) {}

    final Map<NodeId, FakePeers> links = new ConcurrentHashMap<>();
    private final List<DoorFixture> started = new ArrayList<>();
    private final List<RawSocket> sockets = new ArrayList<>();
    final List<Node> nodes =
            new ArrayList<>(IntStream.range(0, 3).mapToObj(this::start).toList());

    @AfterEach
    void close() {
        sockets.forEach(RawSocket::close);
        started.forEach(DoorFixture::close);
    }

    final Node start(int number) {
        return start(number, Map.of());
    }

    final Node start(int number, Map<String, String> variables) {
        DoorFixture fixture = new DoorFixture();
        started.add(fixture);
        fixture.node.becomeNode(number);
        fixture.node.raiseFeatureLevel();
        fixture.peers.join(FakeNode.id(number), links);
        RespDoor door = fixture.respDoor(DoorFixture.config(variables).doors());
        return new Node(
                fixture,
                fixture.listen(door),
                fixture.on(() -> door.listenAsEndpoint("127.0.0.1", 0, DoorFixture.config(Map.of()))));
    }

    void users(User... users) {
        nodes.forEach(node -> node.fixture.node.users(FakeUsers.of(users)));
    }

    static String login(String user) {
        return "AUTH " + FakeUsers.password(user);
    }

    /** A connection to the single endpoint that has run these commands. */
    RawSocket open(int node, String... commands) {
        return openPort(nodes.get(node).endpoint, commands);
    }

    RawSocket openPort(int port, String... commands) {
        RawSocket socket = new RawSocket(port);
        sockets.add(socket);
        List.of(commands).forEach(command -> ask(socket, command));
        return socket;
    }

    /** The text of the reply, without its type. Those of an array are joined by blanks. */
    static String ask(RawSocket socket, String command) {
        return reply(socket.send(command + "\r\n"));
    }

    static String reply(RawSocket socket) {
        String line = socket.readThrough("\r\n").strip();
        if (line.startsWith("*")) {
            int count = Integer.parseInt(line.substring(1));
            return String.join(
                    " ", IntStream.range(0, count).mapToObj(_ -> reply(socket)).toList());
        }
        return line.matches("\\$\\d+")
                ? socket.read(Integer.parseInt(line.substring(1)) + 2).strip()
                : line.substring(1);
    }
}
