package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Finds keys in the slot of another key. The slot is the CRC16 (XMODEM) of a key or its hash tag, modulo 16,384. */
final class Slots {

    private static final int COUNT = 16_384;

    private Slots() {}

    /** The key, followed by a text without braces and by as much more as it takes to stay in the key's slot. */
    static byte[] extended(byte[] key, String text) {
        String name = new String(key, ISO_8859_1);
        int open = name.indexOf('{');
        boolean hasTag = open >= 0 && name.indexOf('}', open) > open + 1;
        int slot = crc(0, name) % COUNT;
        int begun = crc(0, name + text);
        int number = 0;
        while (!hasTag && crc(begun, Integer.toString(number, Character.MAX_RADIX)) % COUNT != slot) {
            number++;
        }
        return (name + text + Integer.toString(number, Character.MAX_RADIX)).getBytes(ISO_8859_1);
    }

    private static int crc(int before, String bytes) {
        int crc = before;
        for (int at = 0; at < bytes.length(); at++) {
            crc ^= bytes.charAt(at) << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = ((crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : 0x1021)) & 0xFFFF;
            }
        }
        return crc;
    }
}
