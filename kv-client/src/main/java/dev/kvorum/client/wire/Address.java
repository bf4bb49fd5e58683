package dev.kvorum.client.wire;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A host and a port. The client identifies each node by the address of its Redis-protocol (RESP) port. */
public record Address(String host, int port) {

    private static final String SCHEME = "kvorum://";
    private static final int USUAL_PORT = 6379;
    private static final Pattern FORM = Pattern.compile("(?:([\\w.-]+)|\\[([\\p{XDigit}:.]+)])(?::(\\d{1,5}))?");

    public Address {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port of " + host + " is " + port + "; use 1 to 65535");
        }
    }

    /** The addresses in {@code kvorum://HOST[:PORT],…}. */
    public static List<Address> allOf(String uri) {
        if (!uri.startsWith(SCHEME)) {
            throw new IllegalArgumentException('"' + uri + "\" does not begin with " + SCHEME);
        }
        return Stream.of(uri.substring(SCHEME.length()).split(",", -1))
                .map(Address::parse)
                .toList();
    }

    private static Address parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException('"' + text + "\" is no address; use HOST, HOST:PORT or [IPV6]:PORT");
        }
        String port = form.group(3);
        return new Address(
                Objects.requireNonNullElse(form.group(1), form.group(2)),
                port == null ? USUAL_PORT : Integer.parseInt(port));
    }

    @Override
    public String toString() {
        return host + ':' + port;
    }
}
