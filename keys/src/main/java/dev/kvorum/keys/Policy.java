package dev.kvorum.keys;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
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

    private static final int MAX_BYTES = 4096;

    /** Frozen: releases up to 0.2.0 found the fields with this pattern, also in files that are not valid YAML. */
    private static final Pattern RELEASED_FIELD = Pattern.compile("(\\w++)\\s*+:\\s*+(?:\\[([^\\]]*+)]|([\\w.:-]++))");

    public Policy {
        accept = accept.stream().distinct().sorted().toList();
        if (!accept.contains(use)) {
            throw new InvalidKeys("use is " + word(use) + ", which accept does not list");
        }
    }

    /** A policy without a load balancer. */
    public Policy(List<Integer> accept, int use, Tls tls, boolean anonymous) {
        this(accept, use, tls, anonymous, null);
    }

    /**
     * Reads a YAML mapping. Unknown fields are ignored, for newer writers. A file that older releases accept
     * keeps the meaning that it has for them.
     */
    public static Policy parse(byte[] file) {
        if (file.length > MAX_BYTES) {
            throw new InvalidKeys("policy.yaml: it is larger than " + MAX_BYTES + " bytes");
        }
        String text = new String(file, StandardCharsets.UTF_8);
        try {
            return of(releasedFields(text));
        } catch (InvalidKeys notForOlderReleases) {
            return Keys.naming(Keys.POLICY, () -> of(YamlField.readAll(text)));
        }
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

    /** The lines are unknown, and not needed: errors come from reading the file as YAML. */
    private static Map<String, YamlField> releasedFields(String text) {
        Map<String, YamlField> fields = new HashMap<>();
        RELEASED_FIELD.matcher(text.replaceAll("#.*|[\"']", "")).results().forEach(found -> {
            String value = Objects.requireNonNullElse(found.group(2), found.group(3));
            var field = new YamlField(0, value, List.of(value.split(",", -1)));
            fields.merge(found.group(1), field, (_, _) -> new YamlField(0, null, List.of()));
        });
        return fields;
    }

    private static Policy of(Map<String, YamlField> fields) {
        YamlField accept = field(fields, "accept");
        YamlField use = field(fields, "use");
        List<Integer> accepted =
                accept.items().stream().map(key -> number(accept, key)).toList();
        int used = number(use, use.scalar());
        Tls tls = isFirst(fields, "tls", "Optional", "Required") ? Tls.OPTIONAL : Tls.REQUIRED;
        boolean anonymous = isFirst(fields, "anonymous", "true", "false");
        External external = external(fields);
        return checked(use, () -> new Policy(accepted, used, tls, anonymous, external));
    }

    private static @Nullable External external(Map<String, YamlField> fields) {
        YamlField host = fields.get("externalHost");
        if (host == null) {
            return null;
        }
        String port = Objects.toString(field(fields, "externalPort").scalar(), "");
        int number = port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 0;
        return checked(host, () -> new External(Objects.toString(host.scalar(), ""), number));
    }

    private static <T> T checked(YamlField field, Supplier<T> constructor) {
        try {
            return constructor.get();
        } catch (InvalidKeys e) {
            throw field.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static YamlField field(Map<String, YamlField> fields, String name) {
        YamlField field = fields.get(name);
        if (field == null) {
            throw new InvalidKeys(
                    "it must set " + name + ", as in " + OPEN.text().strip());
        }
        return field;
    }

    private static boolean isFirst(Map<String, YamlField> fields, String name, String first, String second) {
        YamlField field = field(fields, name);
        if (!first.equals(field.scalar()) && !second.equals(field.scalar())) {
            throw field.invalid(name + " must be " + first + " or " + second);
        }
        return first.equals(field.scalar());
    }

    private static int number(YamlField field, @Nullable String text) {
        String word = text == null ? "" : text.strip();
        if (!word.matches("plain|[1-9][0-9]{0,8}")) {
            throw field.invalid("a key in accept or use must be plain, or a number from 1");
        }
        return word.equals("plain") ? PLAIN : Integer.parseInt(word);
    }

    /** An address that clients dial. An IPv6 host has no brackets. */
    public record External(String host, int port) {

        public External {
            if (!host.matches("[\\w.:-]{1,253}") || port < 1 || port > 65_535) {
                throw new InvalidKeys("externalHost must be a name or an address, and externalPort a port");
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
