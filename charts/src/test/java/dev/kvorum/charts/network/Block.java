package dev.kvorum.charts.network;

import java.math.BigInteger;
import java.net.InetAddress;

/** A block of addresses in CIDR form. */
record Block(String cidr) {

    boolean holds(String address) {
        String[] parts = cidr.split("/", 2);
        byte[] first = bytes(parts[0]);
        byte[] other = bytes(address);
        int ignored = first.length * 8 - Integer.parseInt(parts[1]);
        return first.length == other.length && prefix(first, ignored).equals(prefix(other, ignored));
    }

    private static BigInteger prefix(byte[] address, int ignoredBits) {
        return new BigInteger(1, address).shiftRight(ignoredBits);
    }

    /** The bytes of a numeric IP address; parsing one needs no DNS look-up. */
    private static byte[] bytes(String address) {
        return InetAddress.ofLiteral(address).getAddress();
    }
}
