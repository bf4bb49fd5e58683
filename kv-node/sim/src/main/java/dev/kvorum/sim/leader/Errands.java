package dev.kvorum.sim.leader;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Draws requests. Each run has its own mix, and each value is written only once. */
final class Errands {
    private enum Sort {
        READ,
        READ_ONE,
        PUT,
        LOCK,
        SWAP,
        DELETE,
        EXPIRE,
        COUNT,
        READ_BOTH,
        WRITE_BOTH,
        BATCH,
        WATCH
    }

    private final World world;
    private final Dice dice;
    private final int timeoutMs;
    private final int idsPerMille;
    private final List<Sort> mix = new ArrayList<>(List.of(Sort.READ, Sort.PUT));
    private long numbers;

    Errands(World world, int timeoutMs, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.timeoutMs = timeoutMs;
        this.idsPerMille = dice.of(0, 0, 300, 1_000);
        for (Sort sort : Sort.values()) {
            mix.addAll(Collections.nCopies(dice.of(0, 1, 1, sort == Sort.DELETE ? 8 : 3), sort));
        }
    }

    Errand next(Ledger slot) {
        int first = dice.below(2);
        Key key = slot.keys.get(first);
        Key other = slot.keys.get(1 - first);
        ClientReply.Value read = slot.lastRead(key);
        String seen = read == null ? null : Errand.text(read.object().latest());
        Condition same = read == null || seen == null
                ? new Condition.Absent()
                : new Condition.Matches(read.object().digest());
        return switch (dice.pick(mix)) {
            case READ -> read(dice.pick(slot.keys));
            case READ_ONE -> errand(request(key, new Operation.Read(), 1), null);
            case PUT -> write(key, atTimesWithPrevious(put(Expiry.NEVER, Condition.NONE)), null);
            case LOCK -> write(key, put(soon(), new Condition.Absent()), null);
            case SWAP -> write(key, put(Expiry.NEVER, same), seen);
            case DELETE -> write(key, atTimesWithPrevious(new Operation.Delete(Condition.NONE)), null);
            case EXPIRE -> write(key, new Operation.Expire(soon(), Condition.NONE), null);
            case COUNT -> count(slot);
            case READ_BOTH -> write(key, exec(List.of(), reading(key), reading(other)), null);
            case WRITE_BOTH -> write(key, exec(List.of(), reading(key), putting(key), putting(other)), null);
            case BATCH -> write(other, batch(putting(other), new Step(key, put(Expiry.NEVER, same))), seen);
            case WATCH ->
                read == null ? read(key) : write(other, exec(List.of(Watched.of(key, read)), putting(other)), seen);
        };
    }

    Errand read(Key key) {
        return errand(request(key, new Operation.Read(), majority()), null);
    }

    Errand count(Ledger slot) {
        return write(slot.keys.getLast(), new Operation.Add(1), null);
    }

    private Errand write(Key key, Operation.Write write, @Nullable String expected) {
        RequestId id = dice.chance(idsPerMille) ? RequestId.parse("", unique()) : null;
        return errand(request(key, write, majority()).withId(id), expected);
    }

    private Errand errand(ClientRequest request, @Nullable String expected) {
        return new Errand(request, expected, world.schedule().nowUs());
    }

    private ClientRequest request(Key key, Operation operation, int read) {
        return new ClientRequest(key, operation, new Levels(read, majority(), Durability.FSYNC, 1), null, 0, timeoutMs);
    }

    private int majority() {
        return world.settings().factor() / 2 + 1;
    }

    private static Operation.Program exec(List<Watched> watched, Step... steps) {
        return new Operation.Program(List.of(steps), watched, Operation.Program.OnUnmet.GO_ON);
    }

    private static Operation.Program batch(Step... steps) {
        return new Operation.Program(List.of(steps), List.of(), Operation.Program.OnUnmet.ABORT);
    }

    private static Step reading(Key key) {
        return new Step(key, new Operation.Read());
    }

    private Step putting(Key key) {
        return new Step(key, put(Expiry.NEVER, Condition.NONE));
    }

    private Operation.Write atTimesWithPrevious(Operation.Write write) {
        return dice.chance(700) ? new Operation.WithPrevious(write) : write;
    }

    private Operation.Put put(Expiry expiry, Condition condition) {
        return new Operation.Put(Kind.BYTES, "", unique(), expiry, condition);
    }

    private Expiry soon() {
        return new Expiry.After(dice.between(1, dice.of(50, 2_000)));
    }

    private byte[] unique() {
        return ("v" + ++numbers).getBytes(StandardCharsets.UTF_8);
    }
}
