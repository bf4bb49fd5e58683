package dev.kvorum.keys;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code policy.yaml}: which peer keys count, and who may use the doors.
 *
 * @param accept the numbers of the peer keys that a node accepts, in ascending order; may begin with {@link #PLAIN}
 * @param use the one of them with which it speaks to others
 * @param external the load balancer in front of the single endpoint, if any. It comes with the certificate that must
 *     name it, so that no client is sent to a name that it cannot verify
 */
public record Policy(
        List<Integer> accept,
        int use,
        Tls tls,
        boolean anonymous,
        @Nullable External external) {

    /** Stands for no key. */
    public static final int PLAIN = 0;

    /** That of a node without a keys directory. */
    public static final Policy OPEN = new Policy(List.of(PLAIN), PLAIN, Tls.OPTIONAL, true);

    private static final int MOST_BYTES = 4096;
    private static final Pattern FIELD = Pattern.compile("(\\w++)\\s*+:\\s*+(?:\\[([^\\]]*+)]|([\\w.:-]++))");

    public Policy {
        accept = accept.stream().distinct().sorted().toList();
        if (!accept.contains(use)) {
            throw invalid("use is " + word(use) + ", which accept does not list");
        }
    }

    /** A policy without a load balancer. */
    public Policy(List<Integer> accept, int use, Tls tls, boolean anonymous) {
        this(accept, use, tls, anonymous, null);
    }

    /** Reads a YAML mapping whose list is in brackets. Unknown fields are ignored, for newer writers. */
    public static Policy parse(byte[] file) {
        if (file.length > MOST_BYTES) {
            throw invalid("it is larger than " + MOST_BYTES + " bytes");
        }
        String text = new String(file, StandardCharsets.UTF_8).replaceAll("#.*|[\"']", "");
        List<MatchResult> fields = FIELD.matcher(text).results().toList();
        return new Policy(
                Stream.of(field(fields, "accept").split(",", -1))
                        .map(Policy::number)
                        .toList(),
                number(field(fields, "use")),
                isFirst(fields, "tls", "Optional", "Required") ? Tls.OPTIONAL : Tls.REQUIRED,
                isFirst(fields, "anonymous", "true", "false"),
                external(fields));
    }

    public String text() {
        String outside =
                external == null ? "" : ", externalHost: \"" + external.host + "\", externalPort: " + external.port;
        return "{accept: " + accept.stream().map(Policy::word).toList() + ", use: " + word(use) + ", tls: " + tls.word()
                + ", anonymous: " + anonymous + outside + "}\n";
    }

    /** Whether the doors refuse plain clients, anonymous ones, or both. */
    public boolean isClosed() {
        return tls == Tls.REQUIRED || !anonymous;
    }

    /** The number of a peer key as the file and the admin API spell it. */
    public static String word(int key) {
        return key == PLAIN ? "plain" : Integer.toString(key);
    }

    private static @Nullable External external(List<MatchResult> fields) {
        if (fields.stream().noneMatch(field -> field.group(1).equals("externalHost"))) {
            return null;
        }
        String port = field(fields, "externalPort");
        return new External(field(fields, "externalHost"), port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 0);
    }

    private static String field(List<MatchResult> fields, String name) {
        List<MatchResult> found =
                fields.stream().filter(field -> field.group(1).equals(name)).toList();
        if (found.size() != 1) {
            throw invalid("it must set " + name + " once, as in " + OPEN.text().strip());
        }
        return Objects.requireNonNullElse(
                found.getFirst().group(2), found.getFirst().group(3));
    }

    private static boolean isFirst(List<MatchResult> fields, String name, String first, String second) {
        String value = field(fields, name);
        if (!value.equals(first) && !value.equals(second)) {
            throw invalid(name + " must be " + first + " or " + second);
        }
        return value.equals(first);
    }

    private static int number(String text) {
        String word = text.strip();
        if (!word.matches("plain|[1-9][0-9]{0,8}")) {
            throw invalid("a key in accept or use must be plain, or a number from 1");
        }
        return word.equals("plain") ? PLAIN : Integer.parseInt(word);
    }

    private static InvalidKeys invalid(String why) {
        return new InvalidKeys("policy.yaml: " + why);
    }

    /** An address that clients dial. An IPv6 host has no brackets. */
    public record External(String host, int port) {

        public External {
            if (!host.matches("[\\w.:-]{1,253}") || port < 1 || port > 65_535) {
                throw invalid("externalHost must be a name or an address, and externalPort a port");
            }
        }

        @Override
        public String toString() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /** Whether clients must use TLS. */
    public enum Tls {
        OPTIONAL,
        REQUIRED;

        public String word() {
            return this == OPTIONAL ? "Optional" : "Required";
        }
    }
}
