package dev.kvorum.cli.transfer;

import java.util.function.Consumer;

/** Counts what an import or export has done, and passes its messages on at once. */
public final class Tally {

    private final Consumer<String> messages;
    private final Consumer<Tally> progress;
    private long keys;
    private long expired;
    private long problems;

    public Tally(Consumer<String> messages, Consumer<Tally> progress) {
        this.messages = messages;
        this.progress = progress;
    }

    public long keys() {
        return keys;
    }

    /** Keys that were past their expiry when they were written. They are not among {@link #keys}. */
    public long expired() {
        return expired;
    }

    public long problems() {
        return problems;
    }

    public void add(long moreKeys, long moreExpired, long moreProblems) {
        keys += moreKeys;
        expired += moreExpired;
        problems += moreProblems;
        progress.accept(this);
    }

    public void problem(String message) {
        problems++;
        messages.accept(message);
    }

    public void note(String message) {
        messages.accept(message);
    }
}
