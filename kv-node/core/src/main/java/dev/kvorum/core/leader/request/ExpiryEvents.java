package dev.kvorum.core.leader.request;

import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The events of the expired values that a run has replaced, and of the fields that a read has removed. */
public final class ExpiryEvents {
    private ExpiryEvents() {}

    public static List<Notice> of(Programs.Done done, Function<Key, @Nullable KvObject> loaded, long nowMs) {
        List<Notice> events = new ArrayList<>();
        done.changed().forEach((key, after) -> {
            KvObject before = key.isHidden() ? null : loaded.apply(key);
            Sibling former = before == null ? null : before.newest(0);
            if (former == null || ClearMarks.isCleared(former)) {
                return;
            }
            boolean hasEnded = !former.isLive(nowMs);
            if (hasEnded && former.endMs() == former.expiresAtMs()) {
                events.add(new Notice.Event('x', "expired", key));
            } else if (hasEnded) {
                events.add(new Notice.Event('h', "hexpired", key));
                events.add(new Notice.Event('g', "del", key));
            } else if (done.reply() instanceof ClientReply.Value && differs(former, after.latest())) {
                events.add(new Notice.Event('h', "hexpired", key));
            }
        });
        return events;
    }

    private static boolean differs(Sibling former, @Nullable Sibling value) {
        return value != null && !Arrays.equals(former.value(), value.value());
    }
}
