package dev.kvorum.cli.value;

import java.util.Arrays;

/** A byte array that can be the key of a map. Nobody changes the array. */
@SuppressWarnings("ArrayRecordComponent") // Equality is by content.
public record Bytes(byte[] array) implements Comparable<Bytes> {

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes(byte[] theirs) && Arrays.equals(array, theirs);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(array);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(array, other.array);
    }
}
