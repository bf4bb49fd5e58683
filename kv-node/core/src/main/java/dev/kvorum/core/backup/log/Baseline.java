package dev.kvorum.core.backup.log;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * A backup on top of which the change log can be replayed.
 *
 * @param backup its id
 * @param from the sequence number of the first manifest to replay
 */
public record Baseline(String backup, long from) {

    static @Nullable Baseline read(WireReader in) {
        String backup = in.getText();
        return backup.isEmpty() ? null : new Baseline(backup, in.getVar());
    }

    static void write(@Nullable Baseline base, WireWriter out) {
        if (base == null) {
            out.putText("");
        } else {
            out.putText(base.backup).putVar(base.from);
        }
    }
}
