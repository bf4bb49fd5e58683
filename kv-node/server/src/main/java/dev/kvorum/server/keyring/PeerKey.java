package dev.kvorum.server.keyring;

import dev.kvorum.keys.Credential;
import io.netty.handler.ssl.SslContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLException;

/**
 * One peer key, ready for use on any thread. Both ends of a connection show the same key: the dialling node asks for it
 * by its {@link #name} (SNI), so no connection is half on a former key.
 *
 * <p>A signed datagram is the byte {@code S}, the key's number (u32), the packet, and the first half of an HMAC-SHA-256
 * of all that. A packet of 1,200 bytes thus still fits into the 1,232 that every IPv6 path carries.
 */
public final class PeerKey {

    /** Stands in place of a {@link #name} for connections without TLS. */
    public static final String PLAIN = "plain";

    /** An unsigned packet begins with its version instead. */
    static final byte SIGNED = 'S';

    private static final String HMAC = "HmacSHA256";
    private static final int HEAD_BYTES = 1 + Integer.BYTES;
    private static final int SIGNATURE_BYTES = 16;

    private final int number;
    private final String name;
    private final byte[] gossipSecret;
    private final SslContext dialling;
    private final SslContext accepting;

    PeerKey(int number, Credential key, TlsContexts contexts) throws SSLException {
        this.number = number;
        this.name = "key-" + HexFormat.of().formatHex(derive(key.leaf().getSignature(), "name"), 0, 12) + ".kvorum";
        this.gossipSecret = derive(secretOf(key.key()), "gossip");
        this.dialling = contexts.dialling(key, name);
        this.accepting = contexts.accepting(key);
    }

    /** Follows from the certificate, because a number is given out again when a cluster's Secrets were lost. */
    public String name() {
        return name;
    }

    public SslContext dialling() {
        return dialling;
    }

    public SslContext accepting() {
        return accepting;
    }

    byte[] signed(byte[] packet) {
        ByteBuffer datagram = ByteBuffer.allocate(HEAD_BYTES + packet.length + SIGNATURE_BYTES);
        datagram.put(SIGNED).putInt(number).put(packet);
        Mac mac = mac(gossipSecret);
        mac.update(datagram.array(), 0, datagram.position());
        return datagram.put(mac.doFinal(), 0, SIGNATURE_BYTES).array();
    }

    /** The packet in a datagram, if this key has signed it. */
    Optional<byte[]> verified(byte[] datagram) {
        if (datagram.length < HEAD_BYTES + SIGNATURE_BYTES
                || ByteBuffer.wrap(datagram).getInt(1) != number) {
            return Optional.empty();
        }
        byte[] packet = Arrays.copyOfRange(datagram, HEAD_BYTES, datagram.length - SIGNATURE_BYTES);
        return MessageDigest.isEqual(signed(packet), datagram) ? Optional.of(packet) : Optional.empty();
    }

    /** The bare number, since the encoding of a key may differ between files and versions of Java. */
    private static byte[] secretOf(PrivateKey key) {
        return (key instanceof ECPrivateKey curve ? curve.getS() : ((RSAPrivateKey) key).getPrivateExponent())
                .toByteArray();
    }

    private static byte[] derive(byte[] from, String purpose) {
        return mac(from).doFinal(("kvorum " + purpose).getBytes(StandardCharsets.US_ASCII));
    }

    private static Mac mac(byte[] secret) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret, HMAC));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + HMAC, e);
        }
    }
}
