package dev.kvorum.core.wire;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The hash from which all nodes derive the same cursors and ids. */
public final class Sha256 {

    private Sha256() {}

    public static byte[] of(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM has SHA-256", impossible);
        }
    }
}
