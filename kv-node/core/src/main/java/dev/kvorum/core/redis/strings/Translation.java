package dev.kvorum.core.redis.strings;

import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.redis.Sizes;
import dev.kvorum.core.request.Change;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.version.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@link PlainCommand}. A command without options is declared as a constant of this type, so that translating
 * it allocates nothing.
 *
 * @param common the operation on every key; null if each key is set to the word that follows it
 * @param valueOffset how many words after its key a value stands; 0 if the command has no value
 * @param total null if the command has only one key
 */
public record Translation(
        @Nullable Operation common,
        int valueOffset,
        KeyShape shape,
        @Nullable Total total) implements PlainCommand {

    public static final Operation READ = new Operation.Read();
    public static final Operation.Write DELETE = new Operation.Delete(Condition.NONE);

    static Translation of(Operation operation, KeyShape shape) {
        return new Translation(operation, 0, shape, null);
    }

    static Translation ofEachKey(Operation operation, Total total) {
        return new Translation(operation, 0, total.shape(), total);
    }

    static Operation.Write put(byte[] value, Expiry expiry, Condition condition) {
        return new Operation.Put(Kind.BYTES, Change.CONTENT_TYPE, value, expiry, condition);
    }

    @Override
    public Translation translate(Options arguments) {
        return this;
    }

    /** The number of keys. */
    public int keys(Options arguments) {
        return total == null ? 1 : (arguments.count() - 1) / (1 + valueOffset);
    }

    /** Which word is the key with this index. */
    public int place(int key) {
        return 1 + key * (1 + valueOffset);
    }

    public Operation operation(Options arguments, int key) {
        return common != null ? common : put(arguments.bytes(place(key) + 1), Expiry.NEVER, Condition.NONE);
    }

    /** Whether the answer is the stored value, which even a write may show only with the permission to read. */
    public boolean showsValue() {
        return shape.equals(StoredString.VALUE);
    }

    /** The error line if a key or value cannot be stored, and otherwise null. Copies no argument. */
    public @Nullable String sizeError(Options arguments, int maxPairBytes) {
        String error = null;
        for (int key = 0; error == null && key < keys(arguments); key++) {
            error = Sizes.keyError(arguments.length(place(key)));
        }
        for (int key = 0; error == null && valueOffset > 0 && key < keys(arguments); key++) {
            int bytes = arguments.length(place(key)) + arguments.length(place(key) + valueOffset);
            error = Sizes.pairError(bytes, maxPairBytes);
        }
        return error;
    }

    /** The shape for a key that can hold so many bytes. A failed increment or append finds its error in the value. */
    public KeyShape shapeWithin(int maxValueBytes) {
        if (!(common instanceof Operation.Modify modify)) {
            return shape;
        }
        return (newest, nowMs, result) -> {
            if (result != null) {
                return shape.of(newest, nowMs, result);
            }
            // The home may have refused the value by a limit that has been raised since.
            return Answer.error(
                    Change.of(modify, newest, maxValueBytes) instanceof Change.Refused(String line)
                            ? line
                            : "ERR value_too_large the value would exceed the bucket's maxPairBytes");
        };
    }
}
