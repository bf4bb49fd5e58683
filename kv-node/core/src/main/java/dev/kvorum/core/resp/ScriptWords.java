package dev.kvorum.core.resp;

import java.util.AbstractList;
import java.util.RandomAccess;

/**
 * The words of an {@code EVAL} whose text other calls share. A transaction that calls a script many times thus holds,
 * counts and sends its text once.
 */
public final class ScriptWords extends AbstractList<byte[]> implements RandomAccess {

    private final Words withSha;
    private final byte[] text;

    private ScriptWords(Words withSha, byte[] text) {
        this.withSha = withSha;
        this.text = text;
    }

    /** The words with the text in place of word 1, which is its SHA-1 in lower case. */
    public static Words of(Words withSha, byte[] text) {
        long sizeBytes = withSha.sizeBytes() - withSha.get(1).length + text.length;
        return new Words(new ScriptWords(withSha, text), withSha.protocol(), sizeBytes);
    }

    public Words withSha() {
        return withSha;
    }

    public String sha() {
        return withSha.text(1);
    }

    public byte[] text() {
        return text;
    }

    @Override
    public byte[] get(int at) {
        return at == 1 ? text : withSha.all().get(at);
    }

    @Override
    public int size() {
        return withSha.size();
    }
}
