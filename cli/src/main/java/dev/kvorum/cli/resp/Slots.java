package dev.kvorum.cli.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** The slot of a key is the CRC16 (XMODEM) of the key or its hash tag, modulo 16,384. */
public final class Slots {

    private static final int COUNT = 16_384;

    private Slots() {}

    public static int of(byte[] key) {
        return crc(0, hashed(new String(key, ISO_8859_1))) % COUNT;
    }

    private static String hashed(String key) {
        int open = key.indexOf('{');
        int close = key.indexOf('}', open);
        return open >= 0 && close > open + 1 ? key.substring(open + 1, close) : key;
    }

    /** The key, followed by a text without braces and by as much more as it takes to stay in the key's slot. */
    public static byte[] extended(byte[] key, String text) {
        String name = new String(key, ISO_8859_1);
        boolean hasTag = !hashed(name).equals(name);
        int slot = of(key);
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
