package dev.kvorum.core.command;

import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.DiskUse;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the writes that full disks still take: those that delete data or set an expiry. Commands and scripts are
 * judged by what they have changed.
 */
public final class Shrinking {
    /** These may move the remaining elements into other pages, which would look like growth. */
    private static final List<String> REMOVING = List.of(("HDEL SREM SPOP LPOP RPOP LMPOP BLPOP BRPOP BLMPOP LREM LTRIM"
                    + " ZREM ZREMRANGEBYRANK ZREMRANGEBYSCORE ZREMRANGEBYLEX ZPOPMIN ZPOPMAX ZMPOP BZPOPMIN BZPOPMAX"
                    + " BZMPOP XTRIM XDEL XACK HGETDEL")
            .split(" "));

    private Shrinking() {}

    /** Whether the request can be refused before it has run. The release of a receipt is a put of a hidden key. */
    public static boolean isRuledOut(ClientRequest request) {
        Operation plain = request.operation().plain();
        return (plain instanceof Operation.Put || plain instanceof Operation.Modify)
                && !request.key().isHidden();
    }

    /** Whether {@code after} is a deletion, has fewer bytes of values, or has the same value. */
    public static boolean holds(KvObject before, KvObject after) {
        int growth = after.valueBytes() - before.valueBytes();
        Sibling former = before.latest();
        Sibling value = after.latest();
        if (growth != 0 || value == null || value.kind() == Kind.TOMBSTONE) {
            return growth <= 0;
        }
        return former != null && former.kind() == value.kind() && Arrays.equals(former.value(), value.value());
    }

    /**
     * The same for all changes of a request in a leader bucket together. Its orphan lists do not count. Nor does its
     * receipt, or a client that gives each write an id could delete nothing.
     */
    public static boolean holds(
            ClientRequest request, Map<Key, KvObject> changed, Function<Key, @Nullable KvObject> loaded) {
        if (isRuledOut(request)) {
            return false;
        }
        Key receipt = Programs.receiptKey(request);
        long growth = 0;
        boolean holdsForEach = true;
        for (var change : changed.entrySet()) {
            KvObject after = change.getValue();
            if (!change.getKey().equals(receipt) && !Orphans.isListOfOrphans(change.getKey())) {
                KvObject before = Objects.requireNonNullElse(loaded.apply(change.getKey()), KvObject.ABSENT);
                growth += after.valueBytes() - before.valueBytes();
                holdsForEach &= holds(before, after);
            }
        }
        return holdsForEach || growth < 0 || onlyRemoves(request.operation());
    }

    /** Whether it is known before the operation runs that it adds no data. */
    public static boolean onlyRemoves(Operation operation) {
        return switch (operation.plain()) {
            case Operation.Read _, Operation.Delete _, Operation.Expire _ -> true;
            case Operation.Call call ->
                call.onlyReads() || REMOVING.contains(call.words().name());
            case Operation.Program program -> program.steps().stream().allMatch(step -> onlyRemoves(step.operation()));
            case Operation.Participate(var message) ->
                !(message instanceof TransactionMessage.Prepare prepare) || prepare.use() != DiskUse.GROWS;
            case Operation.Put _, Operation.Modify _, Operation.WithPrevious _ -> false;
        };
    }
}
