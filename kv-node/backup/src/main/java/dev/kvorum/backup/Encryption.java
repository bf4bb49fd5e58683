package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.keys.backup.EncryptionKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256-GCM in frames, with a key for each file. A file is a random salt, then frames of which only the last is not
 * full. The nonce holds a frame's number and whether it is the last; the file's name is authenticated with each.
 */
final class Encryption {

    /** The JIT uses the processor's AES only after many calls, so large frames stay slow for a long time. */
    static final int FRAME_BYTES = 16 << 10;

    private static final int TAG_BYTES = 16;
    private static final int SALT_BYTES = 32;
    private static final SecureRandom SALTS = new SecureRandom();

    private final EncryptionKey key;

    Encryption(EncryptionKey key) {
        this.key = key;
    }

    /** Tells keys apart, whatever they are called. */
    String id() {
        return HexFormat.of().formatHex(derive(new byte[SALT_BYTES], "kvorum backup key id"), 0, 8);
    }

    void encrypt(String name, InputStream in, OutputStream out) throws IOException {
        byte[] salt = new byte[SALT_BYTES];
        SALTS.nextBytes(salt);
        out.write(salt);
        frames(Cipher.ENCRYPT_MODE, salt, name, in, out);
    }

    void decrypt(String name, InputStream in, OutputStream out) throws IOException {
        frames(Cipher.DECRYPT_MODE, Arrays.copyOf(in.readNBytes(SALT_BYTES), SALT_BYTES), name, in, out);
    }

    private void frames(int mode, byte[] salt, String name, InputStream in, OutputStream out) throws IOException {
        var fileKey = new SecretKeySpec(derive(salt, "kvorum backup file"), "AES");
        byte[] frame = new byte[mode == Cipher.ENCRYPT_MODE ? FRAME_BYTES : FRAME_BYTES + TAG_BYTES];
        byte[] result = new byte[FRAME_BYTES + TAG_BYTES];
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            int length = frame.length;
            for (long number = 0; length == frame.length; number++) {
                length = in.readNBytes(frame, 0, frame.length);
                ByteBuffer nonce = ByteBuffer.allocate(12).putLong(number).putInt(length < frame.length ? 1 : 0);
                cipher.init(mode, fileKey, new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce.array()));
                cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
                out.write(result, 0, cipher.doFinal(frame, 0, length, result));
            }
        } catch (AEADBadTagException changed) {
            throw BackupFailure.damaged(name, "it was changed or cut off after its encryption");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-GCM", e);
        }
    }

    private byte[] derive(byte[] salt, String purpose) {
        var inputs = HKDFParameterSpec.ofExtract().addIKM(key.bytes()).addSalt(salt);
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(inputs.thenExpand(purpose.getBytes(StandardCharsets.US_ASCII), 32));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HKDF", e);
        }
    }
}
