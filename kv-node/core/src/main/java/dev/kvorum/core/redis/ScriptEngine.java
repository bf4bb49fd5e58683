package dev.kvorum.core.redis;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs Lua scripts for one thread. No script sees anything of an earlier one. All methods throw {@link CommandError}
 * if the script cannot start, {@link LimitPassed} at a limit, and whatever the {@link Caller} throws.
 */
public interface ScriptEngine {

    /** The flags of a shebang or a function, in the order in which Redis lists them. */
    List<String> FLAGS = List.of("no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

    /** All that a script can reach. */
    interface Caller {

        /** Runs a command. An error is an answer. */
        Answer call(Words words);

        /** Whether the user has the rights for a command. Throws {@link CommandError} if no script can call it. */
        boolean allows(Words words);

        /** A seed for {@code math.random}, which is the same in a rerun. */
        long seed();

        /** Adds to the request's {@link ScriptLimits#units}, and returns their sum. */
        long instructions(long more);

        /**
         * The units at which this script must end with {@link NotLoaded}, because it may have seen a guessed value. Is
         * asked at its start and after each command, with the units that it has used so far.
         */
        default long cutShortAt(long usedUnits) {
            return Long.MAX_VALUE;
        }

        default ScriptLimits limits() {
            return ScriptLimits.NARROW;
        }

        /** What to end the script with, or null if it may go on. Is asked from another thread. */
        default @Nullable RuntimeException interruption() {
            return null;
        }
    }

    /** Compiles a script without running it. */
    void compile(byte[] text, Caller caller);

    /** Runs a script. An error that ends it is an answer, so that its earlier writes stay. */
    Answer run(byte[] text, List<byte[]> keys, List<byte[]> arguments, Caller caller);

    /** Runs the text of a library, which can call no command, and returns the functions that it registers. */
    List<Library.Member> register(String library, Caller caller);

    /** Runs the text of a library anew, and then one of its functions like a script. */
    Answer call(String library, String function, List<byte[]> keys, List<byte[]> arguments, Caller caller);
}
