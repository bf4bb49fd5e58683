package dev.kvorum.storage.transfer;

/**
 * The binary form of an export. It is one sequence of bytes, which may be cut into chunks anywhere.
 *
 * <pre>
 * form u8
 * for each object, in the store's order:  key length u16, object length u32, stored key, encoded object
 * 0 u16, CRC-32C of all stored keys u32
 * </pre>
 *
 * <p>Each object has a checksum of its own, which does not cover its key.
 */
final class StreamForm {
    static final byte FORM = 1;

    /** The size of the two lengths before an object, and of the end. */
    static final int HEADER_BYTES = Short.BYTES + Integer.BYTES;

    /** The key length that marks the end. */
    static final short END = 0;

    private StreamForm() {}
}
