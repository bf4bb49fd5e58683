package dev.kvorum.core.redis;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The scripts that a node remembers for one bucket, by their SHA-1. */
public interface ScriptTexts {

    /** Keeps a script for {@code SCRIPT LOAD}, and returns its SHA-1. */
    String add(byte[] text);

    byte @Nullable [] get(String sha);

    void clear();

    /** Answers {@code SCRIPT EXISTS}. */
    default Answer exists(Words words) {
        if (words.size() < 3) {
            throw CommandError.arity("script|exists");
        }
        return Answer.array(IntStream.range(2, words.size())
                .mapToObj(at -> get(words.text(at)) == null ? Answer.ZERO : Answer.ONE)
                .toList());
    }

    /** Answers {@code SCRIPT SHOW}. */
    default Answer show(Words words) {
        if (words.size() != 3) {
            throw CommandError.arity("script|show");
        }
        byte[] text = get(words.text(2));
        return text == null ? Scripts.unknown().answer() : Answer.bulk(text);
    }

    /** Carries out {@code SCRIPT FLUSH}. */
    default Answer flush(Words words) {
        if (words.size() != (words.is(2, "SYNC") || words.is(2, "ASYNC") ? 3 : 2)) {
            return Answer.error("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        clear();
        return Answer.OK;
    }

    static String sha(byte[] text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }
}
