package dev.kvorum.server.config;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings that were given in the file and the environment, each with its source for error messages. A later source
 * replaces an earlier one.
 */
final class Given {

    private static final String PREFIX = "KVORUM_";
    private static final Pattern SERVICE_LINK =
            Pattern.compile("KVORUM_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT_\\d+_\\w+)");
    private static final Pattern SERVICE_LINK_URL = Pattern.compile("KVORUM_(\\w+_)?PORT");

    private final SettingTable table;
    private final Map<String, Written> byKey = new LinkedHashMap<>();

    private record Written(String text, String place) {}

    private static final String ASKED = "the request";

    Given(SettingTable table) {
        this.table = table;
    }

    /** The settings that a running node can change, each with its text; null for those that were not given. */
    Map<String, @Nullable String> live() {
        Map<String, @Nullable String> live = new LinkedHashMap<>();
        for (SettingTable.Entry entry : table.entries()) {
            if (entry.setting().live()) {
                Written written = byKey.get(entry.key());
                live.put(entry.key(), written == null ? null : written.text());
            }
        }
        return live;
    }

    /**
     * A copy with other values for these settings; null removes the value.
     *
     * @throws InvalidConfiguration when one of the settings is unknown or needs a restart
     */
    Given withLive(Map<String, @Nullable String> values) {
        Given next = new Given(table);
        next.byKey.putAll(byKey);
        values.forEach((key, text) -> {
            SettingTable.Entry entry = table.entry(key);
            requireKnown(entry != null, key, ASKED);
            if (entry != null && !entry.setting().live()) {
                throw new InvalidConfiguration(
                        key + " takes effect only when the node starts; write it to kv-node.yaml");
            }
            if (text == null) {
                next.byKey.remove(key);
            } else {
                next.byKey.put(key, new Written(text, ASKED));
            }
        });
        return next;
    }

    void addFile(Path file) {
        SettingsFile.read(file).forEach((key, text) -> {
            requireKnown(table.entry(key) != null, key, file.toString());
            byKey.put(key, new Written(text, file.toString()));
        });
    }

    void addEnvironment(Map<String, String> environment) {
        for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
            String name = variable.getKey();
            if (!name.startsWith(PREFIX) || name.equals("KVORUM_CONFIG")) {
                continue;
            }
            SettingTable.Entry entry = table.entryOfVariable(name);
            if (entry != null) {
                byKey.put(entry.key(), new Written(variable.getValue(), "the variable " + name));
            } else if (!isServiceLink(name, variable.getValue())) {
                requireKnown(false, name.substring(PREFIX.length()).replace("_", ""), "the variable " + name);
            }
        }
    }

    /**
     * Fills in the settings {@code name} and {@code advertiseHost} if they were not given. Both default to the host
     * name, except that a node bound to a single address advertises that address.
     */
    void addHostName(Map<String, String> environment) {
        String bindHost = text("bindHost");
        boolean everywhere = bindHost.equals("0.0.0.0") || bindHost.matches("\\[?0*:[0:]+]?");
        String hostName = environment.getOrDefault("HOSTNAME", "");
        if (hostName.isBlank()) {
            hostName = kernelHostName();
        }
        if (build(StandaloneConfig.class).standalone()) {
            // Each container on the same volume has another host name, which no client outside can resolve.
            byKey.putIfAbsent("name", new Written("standalone", "the defaults"));
            hostName = "127.0.0.1";
        }
        byKey.putIfAbsent("name", new Written(hostName, "the host's name"));
        byKey.putIfAbsent("advertiseHost", new Written(everywhere ? hostName : bindHost, "the host's name"));
    }

    /** Fills in a setting whose default follows the memory, if it was not given. */
    void addComputed(String key, long value) {
        byKey.putIfAbsent(key, new Written(Long.toString(value), "the defaults for this heap"));
    }

    /** The value of a numeric setting. */
    long number(String key) {
        return ((Number) Objects.requireNonNull(value(Objects.requireNonNull(table.entry(key))))).longValue();
    }

    <T extends Record> T build(Class<T> component) {
        List<SettingTable.Entry> entries = table.entriesOf(component);
        Class<?>[] types =
                entries.stream().map(entry -> entry.field().getType()).toArray(Class<?>[]::new);
        @Nullable Object[] values = new @Nullable Object[types.length];
        Arrays.setAll(values, i -> value(entries.get(i)));
        try {
            return component.getDeclaredConstructor(types).newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof InvalidConfiguration invalid) {
                throw invalid;
            }
            throw new IllegalStateException(component + " cannot be built", e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(component + " cannot be built", e);
        }
    }

    private @Nullable Object value(SettingTable.Entry entry) {
        Written written = byKey.get(entry.key());
        String text = written == null ? entry.setting().byDefault() : written.text();
        if (written == null && text.isEmpty()) {
            return null;
        }
        String place = written == null ? "the defaults" : written.place();
        if (entry.isNumber()) {
            long number = number(entry, text, place);
            return entry.field().getType() == int.class ? (Object) (int) number : (Object) number;
        }
        if (text.isBlank()) {
            throw new InvalidConfiguration(entry.key() + " is empty in " + place + "; give it a value or leave it out");
        }
        if (entry.field().getType() == boolean.class) {
            return truth(entry, text, place);
        }
        return entry.field().getType() == Path.class ? Path.of(text) : text;
    }

    private static boolean truth(SettingTable.Entry entry, String text, String place) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "1" -> true;
            case "false", "no", "0" -> false;
            default ->
                throw new InvalidConfiguration(
                        entry.key() + " is \"" + text + "\" in " + place + "; use true or false");
        };
    }

    private static long number(SettingTable.Entry entry, String text, String place) {
        Setting setting = entry.setting();
        try {
            long number = Long.parseLong(text.strip());
            if (number >= setting.least() && number <= setting.most()) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            // Text that is not a number gets the same error below as a number that is out of range.
        }
        String unit = setting.unit().isEmpty() ? "" : " (" + setting.unit() + ")";
        throw new InvalidConfiguration(entry.key() + " is \"" + text + "\" in " + place + "; use a whole number from "
                + setting.least() + " to " + setting.most() + unit);
    }

    private String text(String key) {
        Written written = byKey.get(key);
        SettingTable.Entry entry = table.entry(key);
        return written != null
                ? written.text()
                : entry == null ? "" : entry.setting().byDefault();
    }

    private void requireKnown(boolean known, String key, String place) {
        if (!known) {
            String nearest = table.nearest(key);
            String hint = nearest == null
                    ? "; docs/reference/configuration.md lists all of them"
                    : "; did you mean " + nearest + " (" + SettingTable.variableOf(nearest) + ")?";
            throw new InvalidConfiguration(key + " in " + place + " is not a known setting" + hint);
        }
    }

    /**
     * Whether Kubernetes has set this variable to describe a Service. A Service named kvorum gives every pod variables
     * such as {@code KVORUM_PORT}, which must not be rejected as unknown settings.
     */
    private static boolean isServiceLink(String name, String value) {
        boolean url = value.startsWith("tcp://") || value.startsWith("udp://");
        return SERVICE_LINK.matcher(name).matches()
                || (url && SERVICE_LINK_URL.matcher(name).matches());
    }

    private static String kernelHostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            return "localhost";
        }
    }
}
