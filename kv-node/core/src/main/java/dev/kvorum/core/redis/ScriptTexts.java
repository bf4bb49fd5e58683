package dev.kvorum.core.redis;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The scripts that a node remembers for one bucket, by their SHA-1 in lower case. It may forget any at any time. */
public interface ScriptTexts {

    /** Remembers the script, and returns its SHA-1. */
    String add(byte[] text);

    byte @Nullable [] get(String sha);

    void clear();

    static String sha(byte[] text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }
}
