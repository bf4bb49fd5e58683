package dev.kvorum.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code kvorum[s]://[[USER]:PASSWORD@]HOST[:PORT],…} says. Its errors quote no part of the URI, because in a
 * malformed one any part may be the password.
 */
public record ClusterUri(List<Address> seeds, Access access) {

    /** The RESP port on which each node shows itself. */
    public static final int USUAL_PORT = 6379;

    private static final Pattern URI = Pattern.compile("(?s)kvorum(s?)://(?:(.*)@)?(.*)");
    private static final Pattern ADDRESS = Pattern.compile("(?:([\\w.-]+)|\\[([\\p{XDigit}:.]+)])(?::(\\d{1,5}))?");
    private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

    public static ClusterUri parse(String text) {
        Matcher uri = URI.matcher(text);
        if (!uri.matches()) {
            throw new IllegalArgumentException("the URI does not begin with kvorum:// or kvorums://");
        }
        List<Address> seeds = new ArrayList<>();
        for (String address : uri.group(3).split(",", -1)) {
            seeds.add(address(address, seeds.size() + 1));
        }
        Login login = uri.group(2) == null ? null : login(uri.group(2));
        return new ClusterUri(List.copyOf(seeds), new Access(!uri.group(1).isEmpty(), login, null, null, null));
    }

    private static Address address(String text, int number) {
        Matcher form = ADDRESS.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException(
                    "host " + number + " of the URI is not a valid address; use HOST, HOST:PORT or [IPV6]:PORT");
        }
        String port = form.group(3);
        return new Address(
                Objects.requireNonNullElse(form.group(1), form.group(2)),
                port == null ? USUAL_PORT : Integer.parseInt(port));
    }

    private static Login login(String text) {
        if (LONE_PERCENT.matcher(text).find()) {
            throw new IllegalArgumentException("the URI's user or password holds a lone %; write it as %25");
        }
        int colon = text.indexOf(':');
        return new Login(
                colon <= 0 ? Login.ANY_USER : decoded(text.substring(0, colon)), decoded(text.substring(colon + 1)));
    }

    private static String decoded(String text) {
        // URLDecoder is made for forms, in which a plus means a space.
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }
}
