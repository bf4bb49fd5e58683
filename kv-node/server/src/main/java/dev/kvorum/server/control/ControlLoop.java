package dev.kvorum.server.control;

import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.membership.LocalNode;
import dev.kvorum.core.membership.Member;
import dev.kvorum.core.membership.MemberView;
import dev.kvorum.core.membership.Membership;
import dev.kvorum.core.membership.MembershipConfig;
import dev.kvorum.core.membership.MembershipEffect;
import dev.kvorum.core.membership.MembershipInput;
import dev.kvorum.core.membership.packet.Contact;
import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.membership.packet.MembershipCodec;
import dev.kvorum.core.membership.packet.MembershipPacket;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.membership.packet.Transport;
import dev.kvorum.core.node.lane.MemberWatch;
import dev.kvorum.core.node.link.ControlMessage;
import dev.kvorum.core.node.outlier.OutlierInput;
import dev.kvorum.core.node.outlier.OutlierPacket;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.server.address.Addresses;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.MemberRow;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.net.Endpoints;
import dev.kvorum.server.net.PeerTls;
import dev.kvorum.server.peer.ControlLinks;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.OwnThread;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramPacket;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs membership, and owns the membership port, UDP and TCP. Everything runs on the control loop; only
 * {@link #view()}, {@link #members()} and {@link #begunMs()} may be called from other threads.
 */
public final class ControlLoop {

    private static final Logger LOG = LoggerFactory.getLogger(ControlLoop.class);
    private static final int LENGTH_BYTES = 4;

    private final Vertx vertx;
    private final Addresses addresses;
    private final Consumer<ReplicationInput> out;
    private final NetClient client;
    private final PeerTls tls;
    private final Consumer<Throwable> onBug;
    private final OwnThread thread;
    private final Promise<Void> left = Promise.promise();
    private @Nullable Membership machine;
    private @Nullable MemberWatch watch;
    private @Nullable EnrolmentShell enrolment;
    private @Nullable DatagramSocket datagrams;
    private @Nullable NetServer server;
    private volatile MemberView view = MemberView.empty();
    private volatile long begunMs;
    private Consumer<OutlierInput> pings = _ -> {};
    private Map<NodeId, NodeEntry> nodes = Map.of();

    /**
     * Prepares membership, without opening its port yet.
     *
     * @param out passes news, such as which nodes are alive, to the lanes on all event loops
     * @param onBug ends the process
     */
    public ControlLoop(
            Vertx vertx, Addresses addresses, PeerTls tls, Consumer<ReplicationInput> out, Consumer<Throwable> onBug) {
        this.vertx = vertx;
        this.addresses = addresses;
        this.tls = tls;
        this.out = out;
        this.onBug = onBug;
        this.thread = new OwnThread(onBug);
        this.client = Endpoints.gossipClient(vertx);
    }

    /**
     * Opens the membership port for UDP and TCP. Must be called on the control loop, because Vert.x runs a socket's
     * handlers on the loop that created the socket.
     */
    public Future<Void> listen(String host, int port) {
        DatagramSocket made = Endpoints.gossipDatagrams(vertx);
        datagrams = made;
        vertx.setPeriodic(Membership.TICK_MS, timer -> onTick());
        NetServer opened =
                Endpoints.membershipServer(vertx, ControlLinks.SILENCE).connectHandler(this::onStream);
        server = opened;
        return made.listen(port, host)
                .compose(socket -> {
                    socket.handler(this::onDatagram);
                    return opened.listen(port, host);
                })
                .mapEmpty();
    }

    public void begin(MembershipConfig config, LocalNode self, CurrentRing first) {
        begunMs = Clock.nowMs();
        watch = new MemberWatch(self.id());
        machine = new Membership(config, self, seeds(first), new SplittableRandom());
        adopt(first);
        onTick();
    }

    /** Tells membership which nodes have joined the cluster or were retired, if that has changed. */
    public void adopt(CurrentRing next) {
        if (!nodes.equals(next.state().nodes())) {
            nodes = next.state().nodes();
            step(MemberWatch.nodesOf(next.ring(), next.state()));
        }
    }

    private static List<Seed> seeds(CurrentRing founded) {
        return founded.ring().nodes().stream().map(Seed::of).toList();
    }

    /** Stops sending and answering probes, because this node is retired. */
    public void fallSilent() {
        machine = null;
    }

    /**
     * Attaches this node's member of the authority. From now on it is told which nodes are alive, and gets the control
     * links that arrive on the membership port.
     */
    void enrol(EnrolmentShell begun) {
        enrolment = begun;
    }

    public MemberView view() {
        return view;
    }

    /**
     * Describes each member of the cluster, including for how long it has been in its state, such as alive or suspect.
     * Durations are counted from {@link #begunMs()} at the earliest.
     */
    public List<MemberRow> members() {
        MemberView seen = view;
        long gossipsSinceMs = begunMs;
        long nowMs = Clock.nowMs();
        List<MemberRow> rows = new ArrayList<>();
        for (Member member : seen.members().values()) {
            rows.add(new MemberRow(
                    member.id(),
                    member.profile().name(),
                    member.profile().zone(),
                    member.state().name().toLowerCase(Locale.ROOT),
                    member.incarnation(),
                    member.profile().host(),
                    member.heartbeat(),
                    nowMs - Math.max(member.sinceMs(), gossipsSinceMs),
                    member.score()));
        }
        return rows;
    }

    /** When this node began to gossip, in milliseconds of {@link Clock#nowMs}; 0 before that. */
    public long begunMs() {
        return begunMs;
    }

    /** Tells the other members this node's score, in per cent. */
    public void judge(int score) {
        step(new MembershipInput.ScoreChanged(score));
    }

    /**
     * Announces to the members that this node leaves. Completes when the announcement was sent often enough to reach
     * them.
     */
    public Future<Void> leave() {
        if (machine == null) {
            return Future.succeededFuture();
        }
        step(new MembershipInput.Leave());
        return left.future();
    }

    private void onTick() {
        step(new MembershipInput.Tick());
        if (machine != null) {
            view = machine.view();
        }
    }

    /** Sets who gets the packets of outlier detection, which share the port. */
    public void passPingsTo(Consumer<OutlierInput> detector) {
        pings = detector;
    }

    public void step(MembershipInput input) {
        if (machine == null || !thread.isThis()) {
            return;
        }
        try {
            machine.step(Clock.nowMs(), input, this::perform);
        } catch (RuntimeException bug) {
            LOG.error("internal error in the membership protocol at {}: exiting to restart", input, bug);
            onBug.accept(bug);
        }
    }

    private void perform(MembershipEffect effect) {
        switch (effect) {
            case MembershipEffect.Send send ->
                send(new Seed(send.to(), send.contact()), send.transport(), MembershipCodec.encode(send.packet()));
            case MembershipEffect.Left() -> left.tryComplete();
            case MembershipEffect.MemberChanged(var member) -> {
                LOG.info("member {} ({}) is {}", member.id(), member.profile().name(), member.state());
                if (member.state() != MemberState.ALIVE) {
                    addresses.doubt(member.profile().contact());
                }
                tell(effect);
            }
            case MembershipEffect.SelfRefuted ignored -> tell(effect);
            case MembershipEffect.LoopGap(long gapMs) -> {
                LOG.warn("this node stalled for {} ms", gapMs);
                tell(effect);
            }
            case MembershipEffect.Trace(var event) -> LOG.debug("{}", event);
        }
    }

    private void tell(MembershipEffect effect) {
        ReplicationInput input = watch == null ? null : watch.onEffect(effect);
        if (input != null) {
            out.accept(input);
        }
        if (input instanceof ReplicationInput.MembersChanged(var alive) && enrolment != null) {
            enrolment.shell().onMembers(alive);
        }
    }

    // ---- packets out

    public void send(Seed to, Transport transport, byte[] packet) {
        Contact contact = to.contact();
        addresses
                .resolve(to)
                .onSuccess(address -> {
                    switch (transport) {
                        case UDP -> sendDatagram(packet, contact.port(), address);
                        case TCP -> sendStream(packet, contact, address);
                    }
                })
                .onFailure(unknown -> LOG.debug("gossip is dropped: {}", unknown.getMessage()));
    }

    private void sendDatagram(byte[] packet, int port, String address) {
        DatagramSocket open = datagrams;
        if (open != null) {
            open.send(Buffer.buffer(tls.keyring().now().signed(packet)), port, address);
        }
    }

    private void sendStream(byte[] packet, Contact contact, String address) {
        tls.dial(client, contact.port(), address)
                .onFailure(unreached -> addresses.doubt(contact))
                .onSuccess(socket -> {
                    socket.exceptionHandler(broken -> LOG.debug("membership stream: {}", broken.getMessage()));
                    // The receiver closes. Closing here, with TLS's session tickets unread, would reset the connection.
                    socket.write(Buffer.buffer(LENGTH_BYTES + packet.length)
                            .appendInt(packet.length)
                            .appendBytes(packet));
                });
    }

    // ---- packets in

    private void onDatagram(DatagramPacket datagram) {
        Keyring keyring = tls.keyring();
        keyring.now()
                .verified(datagram.data().getBytes())
                .ifPresentOrElse(
                        packet -> receive(Transport.UDP, datagram.sender(), packet),
                        () -> keyring.peerFailures()
                                .add(datagram.sender(), "its gossip packet is not signed with an accepted peer key"));
    }

    private void onStream(NetSocket socket) {
        tls.guard(socket);
        Buffer received = Buffer.buffer();
        socket.exceptionHandler(broken -> LOG.debug("membership stream: {}", broken.getMessage()));
        socket.handler(piece -> {
            received.appendBuffer(piece);
            if (received.length() < LENGTH_BYTES) {
                return;
            }
            int length = received.getInt(0);
            if (length == ControlLinks.MAGIC) {
                hand(socket, received.getBuffer(LENGTH_BYTES, received.length()));
            } else if (length < 0 || length > MembershipCodec.MAX_BYTES) {
                LOG.warn("membership stream from {}: a packet of {} bytes", socket.remoteAddress(), length);
                socket.close();
            } else if (received.length() >= LENGTH_BYTES + length) {
                receive(Transport.TCP, socket.remoteAddress(), received.getBytes(LENGTH_BYTES, LENGTH_BYTES + length));
                socket.close();
            }
        });
    }

    /**
     * Hands a connection that began with {@link ControlLinks#MAGIC} to this node's member of the authority. A node that
     * belongs to no cluster yet has none, and closes the connection.
     */
    private void hand(NetSocket socket, Buffer rest) {
        EnrolmentShell begun = enrolment;
        if (begun == null) {
            socket.close();
        } else {
            begun.links().accept(socket, rest);
        }
    }

    private void receive(Transport transport, SocketAddress from, byte[] bytes) {
        MembershipPacket packet;
        try {
            if (OutlierPacket.begins(bytes)) {
                pings.accept(new OutlierInput.Received(transport, OutlierPacket.decode(bytes)));
                return;
            }
            packet = MembershipCodec.decode(bytes);
        } catch (MalformedException malformed) {
            LOG.debug("packet from {} dropped: {}", from, malformed.getMessage());
            return;
        }
        NodeEntry sender = nodes.get(packet.from());
        if (sender != null && sender.state() == NodeState.RETIRED && enrolment != null) {
            // The sender is retired but still gossips, so it does not know yet. Tell it.
            enrolment
                    .links()
                    .call(
                            sender.node().host(),
                            sender.node().ports().membership(),
                            new ControlMessage.Retired(sender.id()));
            return;
        }
        step(new MembershipInput.Received(transport, new Contact(from.hostAddress(), from.port()), packet));
    }

    public Future<Void> close() {
        machine = null;
        NetServer opened = server;
        DatagramSocket open = datagrams;
        return (open == null ? Future.<Void>succeededFuture() : open.close())
                .eventually(client::close)
                .eventually(() -> opened == null ? Future.succeededFuture() : opened.close());
    }
}
