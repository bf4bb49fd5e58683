package dev.kvorum.core.request;

import dev.kvorum.core.resp.ScriptWords;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.wire.MalformedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The texts of the {@link ScriptWords} that the steps of one request have had so far. */
public final class SharedTexts {

    private final Map<String, byte[]> bySha = new HashMap<>(0);

    /** How many bytes of the steps' sizes are texts that an earlier step holds. */
    static long repeatedBytes(List<Step> steps) {
        var texts = new SharedTexts();
        long bytes = 0;
        for (Step step : steps) {
            bytes += texts.repeatedBytes(step.operation());
        }
        return bytes;
    }

    /** The same for the next step. A text that was forgotten and loaded again takes memory again, and so counts. */
    @SuppressWarnings("ReferenceEquality")
    public int repeatedBytes(Operation operation) {
        if (operation instanceof Operation.Call call
                && call.words().all() instanceof ScriptWords script
                && bySha.put(script.sha(), script.text()) == script.text()) {
            return Math.max(0, script.text().length - script.withSha().get(1).length);
        }
        return 0;
    }

    void write(ScriptWords script, Consumer<byte[]> firstText) {
        if (bySha.put(script.sha(), script.text()) == null) {
            firstText.accept(script.text());
        }
    }

    Words read(Words withSha, Supplier<byte[]> firstText) {
        if (withSha.size() < 2) {
            throw new MalformedException("a script without its SHA-1");
        }
        return ScriptWords.of(withSha, bySha.computeIfAbsent(withSha.text(1), _ -> firstText.get()));
    }
}
