package dev.kvorum.core.backup.log;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * What all nodes must agree on about the change log.
 *
 * @param intervalMs the time between two points; 0 if there is no log
 * @param store differs between any two places in which backups may lie
 */
public record LogSettings(int intervalMs, String store) {

    public static final LogSettings OFF = new LogSettings(0, "");

    public boolean isOn() {
        return intervalMs > 0;
    }

    static LogSettings read(WireReader in) {
        return new LogSettings(in.getInt(), in.getText());
    }

    void write(WireWriter out) {
        out.putInt(intervalMs).putText(store);
    }
}
