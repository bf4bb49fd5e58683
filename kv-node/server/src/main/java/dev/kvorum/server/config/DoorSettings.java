package dev.kvorum.server.config;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The present {@link DoorConfig} of a node. Some of its settings, such as timeouts, can change while the node runs; the
 * HTTP and RESP servers ask for them anew each time. May be used from any thread.
 */
public final class DoorSettings {

    private volatile Given given;
    private volatile DoorConfig now;

    DoorSettings(Given given) {
        this.given = given;
        this.now = given.build(DoorConfig.class);
    }

    public DoorConfig now() {
        return now;
    }

    /**
     * The settings that can change while the node runs, each with the value that was given for it as it was written.
     * The value is null where the default applies.
     */
    public Map<String, @Nullable String> live() {
        return given.live();
    }

    /**
     * Gives these settings new values, which are forgotten when the process ends. A setting without a value gets its
     * default.
     *
     * @throws InvalidConfiguration when a value is out of range, or a setting cannot change now; nothing has changed
     *     then
     */
    public synchronized void change(Map<String, @Nullable String> values) {
        Given next = given.withLive(new LinkedHashMap<>(values));
        now = next.build(DoorConfig.class);
        given = next;
    }
}
