package dev.kvorum.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The way by {@code --server} and {@code --admin-server}. Other nodes are dialled where the ring says they are. */
final class Addresses implements Route {

    private final Given given;
    private final int respPort;
    private final List<URI> doors;
    private final List<URI> admins;
    private final Map<String, URI> introduced = new ConcurrentHashMap<>();
    private final Map<String, JsonNode> members = new ConcurrentHashMap<>();

    Addresses(Target target, Given given) {
        this.given = given;
        this.respPort = target.respPort;
        this.doors = parse(target.servers, target.adminServers, Port.HTTP);
        this.admins = parse(target.adminServers, target.servers, Port.ADMIN);
        if (respPort < 1 || respPort > 65_535) {
            throw new MisuseException("--resp-port must be from 1 to 65535");
        }
    }

    private static List<URI> parse(String own, String others, Port port) {
        return Stream.of(Given.or(own, others).split(",", -1))
                .map(Addresses::parse)
                .map(uri -> URI.create(uri.getScheme() + "://" + uri.getHost() + ":"
                        + (own.isEmpty() || uri.getPort() < 0 ? port.number : uri.getPort())))
                .toList();
    }

    @SuppressWarnings("UnusedException") // The address may hold a password.
    private static URI parse(String address) {
        String form = "an address looks like https://HOST:PORT or http://HOST:PORT, without a path or a password";
        try {
            URI uri = new URI(address.strip()).parseServerAuthority();
            if (!uri.toString().matches("https?://[^/@?#]+/?") || uri.getPort() > 65_535) {
                throw new MisuseException(form);
            }
            return uri;
        } catch (URISyntaxException e) {
            throw new MisuseException(form);
        }
    }

    @Override
    public Optional<Resources> resources() {
        return Optional.empty();
    }

    @Override
    public List<String> entries(Port port) {
        return (port == Port.ADMIN ? admins : doors).stream().map(URI::toString).toList();
    }

    @Override
    public List<String> nodes(Connection connection) {
        List<JsonNode> nodes = Json.items(connection.admin("ring"), "nodes");
        if (members.isEmpty()) {
            // The user's address of a node wins: that in the ring may be inside a container.
            connection
                    .each(entries(Port.ADMIN), entry -> connection.admin(entry, "node"), (_, _) -> {})
                    .forEach((entry, node) -> introduced.put(Json.text(node, "name"), URI.create(entry)));
        }
        nodes.forEach(node -> members.put(Json.text(node, "name"), node));
        return nodes.stream().map(node -> Json.text(node, "name")).sorted().toList();
    }

    @Override
    public Endpoint endpoint(String node, Port port) throws IOException {
        URI known = port == Port.ADMIN ? introduced.get(node) : null;
        URI uri = entries(port).contains(node) ? URI.create(node) : known;
        if (uri != null) {
            return new Endpoint(
                    uri.getHost(), port == Port.RESP ? respPort : uri.getPort(), tls(uri.toString(), port), "");
        }
        JsonNode member = members.get(node);
        if (member == null) {
            throw new IOException("it is not in the ring");
        }
        int number =
                member.path("ports").path(port.name().toLowerCase(Locale.ROOT)).asInt();
        return new Endpoint(Json.text(member, "host"), number, tls(entries(port).getFirst(), port), "");
    }

    private Optional<Tls> tls(String address, Port port) {
        return address.startsWith("https:") ? Optional.of(given.tls(port, "")) : Optional.empty();
    }

    @Override
    public Login login() {
        Login login = given.login();
        if (!login.user().isEmpty() && login.password().isEmpty() && !given.hasCertificate()) {
            throw new MisuseException(
                    "the user " + login.user() + " needs a password: set KVORUM_PASSWORD, or give --password-file");
        }
        return login;
    }

    @Override
    public boolean hasCertificate() {
        return given.hasCertificate();
    }

    @Override
    public String authorization(Port port) {
        String bearer = port == Port.ADMIN ? given.bearer("") : "";
        return bearer.isEmpty() ? login().authorization() : bearer;
    }

    @Override
    public String loginAdvice(Port port) {
        return port == Port.ADMIN
                ? "Give the admin token in KVORUM_TOKEN or --token-file, or a --user with an admin role."
                : "Give --user NAME, and its password in KVORUM_PASSWORD or --password-file.";
    }
}
