package dev.kvorum.server.resp.wire;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a client has told about itself, as {@code CLIENT LIST} shows it, and the state of its connection. */
public final class RespClient {

    /** The longest name of a client, of its library, or of that library's version. */
    public static final int MAX_NAME_BYTES = 256;

    /**
     * The last client id that was given out. Each process begins at a random one of 2^52 numbers, so that an id names
     * one connection in the cluster without any agreement, and still fits into a JavaScript number.
     */
    private static final AtomicLong LAST_ID = new AtomicLong(new SecureRandom().nextLong(1L << 52));

    private final long id = LAST_ID.incrementAndGet();
    private final String address;
    private final String localAddress;
    private final long sinceMs;
    private final Routing routing = new Routing();
    private final Consumer<String> errors;
    private String flags = "";
    private int version = 2;
    private int askedVersion = 2;
    private String command = "NULL";
    private String name = "";
    private String library = "";
    private String libraryVersion = "";
    private boolean hasCheckedReadiness;
    private boolean introduced;
    private boolean onlyScanned = true;
    private boolean atEndpoint;
    private Supplier<Endpoint> endpoint;

    private RespClient(Channel channel, long nowMs, Consumer<String> errors) {
        this.errors = errors;
        this.address = text(channel.remoteAddress());
        this.localAddress = text(channel.localAddress());
        this.sinceMs = nowMs;
        this.endpoint = () -> Endpoint.at((InetSocketAddress) channel.localAddress());
    }

    /** The client of a new connection. Each error line that it is sent goes to {@code errors} too. */
    public static RespClient on(Channel channel, long nowMs, Consumer<String> errors) {
        return new RespClient(channel, nowMs, errors);
    }

    /** One end of a connection as Redis prints it: {@code 10.0.0.1:6379} or {@code [2001:db8::1]:6379}. */
    private static String text(@Nullable SocketAddress end) {
        return end instanceof InetSocketAddress inet ? NetUtil.toSocketAddressString(inet) : String.valueOf(end);
    }

    public long id() {
        return id;
    }

    /** The address of the virtual node, for this client. */
    public Endpoint endpoint() {
        return endpoint.get();
    }

    /** Whether the client came through the port of the single endpoint. */
    public boolean isAtEndpoint() {
        return atEndpoint;
    }

    public void cameThroughEndpoint() {
        atEndpoint = true;
    }

    /** The address is found anew for each answer, because the load balancer may change while a client stays. */
    public void advertise(Supplier<Endpoint> shown) {
        endpoint = shown;
    }

    public Routing routing() {
        return routing;
    }

    /** Whether the client has sent {@code HELLO} or {@code CLIENT SETINFO}, as most libraries do when they connect. */
    public boolean isIntroduced() {
        return introduced;
    }

    public String address() {
        return address;
    }

    public String localAddress() {
        return localAddress;
    }

    /** The name of the present or last command. */
    public String command() {
        return command;
    }

    /** The protocol version of the present command's reply. Earlier replies may still be due in another. */
    public int askedVersion() {
        return askedVersion;
    }

    public void askVersion(int asked) {
        askedVersion = asked;
    }

    public void onCommand(String command) {
        this.command = command;
        onlyScanned = onlyScanned
                && (command.equals("scan")
                        || command.equals("cluster")
                        || command.equals("auth")
                        || command.equals("acl"));
    }

    /** Whether the connection has carried nothing but a login, {@code SCAN} and {@code CLUSTER}. */
    public boolean hasOnlyScanned() {
        return onlyScanned;
    }

    /** The same text for all connections from one host to this node. */
    public String hosts() {
        return address.substring(0, address.lastIndexOf(':') + 1) + localAddress;
    }

    /** The protocol version: 2 until the client asks for 3. */
    public int version() {
        return version;
    }

    public void chooseVersion(int chosen) {
        version = chosen;
        introduced = true;
    }

    public String name() {
        return name;
    }

    public void setName(String text) {
        name = plain("Client names", text);
    }

    public void setLibrary(String attribute, String text) {
        introduced = true;
        switch (attribute) {
            case "lib-name" -> library = plain("lib-name", text);
            case "lib-ver" -> libraryVersion = plain("lib-ver", text);
            default -> throw new Refusal("ERR Unrecognized option '" + attribute + "'; use LIB-NAME or LIB-VER");
        }
    }

    /** Returns to the state of a new connection. */
    public void reset() {
        version = 2;
        name = "";
        flags = "";
    }

    public long ageSeconds(long nowMs) {
        return (nowMs - sinceMs) / 1_000;
    }

    /** The letters in {@code CLIENT LIST} of the modes that the client has turned on. */
    public String flags() {
        return flags;
    }

    public void setFlags(String letters) {
        flags = letters;
    }

    /** The client has sent {@code info} in lower case and without arguments, as ioredis does when it connects. */
    public void onReadyCheck() {
        hasCheckedReadiness = true;
    }

    /** The name from {@code CLIENT SETINFO}, which older ioredis and its forks do not send; or an empty string. */
    public String library() {
        return library.isEmpty() && hasCheckedReadiness ? "ioredis" : library;
    }

    /** Whether the library is redis-py from version 5 on, or its fork. */
    public boolean isOfPython() {
        return library.startsWith("redis-py") || library.startsWith("valkey-py");
    }

    /** The library's part of the line in {@code CLIENT LIST}. */
    public String describeLibrary() {
        return " lib-name=" + library + " lib-ver=" + libraryVersion;
    }

    void onError(String line) {
        errors.accept(line);
    }

    private static String plain(String what, String text) {
        if (text.length() > MAX_NAME_BYTES || !text.chars().allMatch(c -> c > ' ' && c < 127)) {
            throw new Refusal("ERR " + what + " cannot contain spaces, newlines or special characters, nor more than "
                    + MAX_NAME_BYTES);
        }
        return text;
    }
}
