package dev.kvorum.storage.files;

import dev.kvorum.core.ring.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * Identifies the content of a data directory, called a volume, and the node that owns it.
 *
 * @param nodeId a random id, made when the volume was created, or the one that the node was given since
 * @param volumeId 32 random hex digits, made when the volume was created
 * @param name the configured name of the node that used the volume first
 * @param adoptions how many times the node id was changed; if the directory's files name different ids, the one with
 *     the highest number counts
 */
public record Identity(NodeId nodeId, String volumeId, String name, int adoptions) {

    /** The longest node name, in bytes of UTF-8, that fits into the single 512-byte sector of {@link IdentityFile}. */
    static final int MAX_NAME_BYTES = 454;

    private static final int VOLUME_ID_BYTES = 16;

    /** Creates the identity for the empty volume of a new node: both ids are random. */
    public static Identity mint(String name) {
        SecureRandom random = new SecureRandom();
        return mint(name, new NodeId(random.nextLong(), random.nextLong(), random.nextInt()));
    }

    /**
     * Creates the ids for the empty store of a node that keeps its node id, as when its damaged data are replaced. Only
     * the volume id is new and random.
     */
    public static Identity mint(String name, NodeId nodeId) {
        int nameBytes = name.getBytes(StandardCharsets.UTF_8).length;
        if (nameBytes > MAX_NAME_BYTES) {
            throw new IllegalArgumentException("the name of the node has " + nameBytes
                    + " bytes in UTF-8; a new volume has room for " + MAX_NAME_BYTES);
        }
        byte[] volume = new byte[VOLUME_ID_BYTES];
        new SecureRandom().nextBytes(volume);
        return new Identity(nodeId, HexFormat.of().formatHex(volume), name, 0);
    }

    /**
     * A copy with another node id, for a node that lost its disk and gets its old id back from the cluster. The volume
     * id stays. {@code adoptions} grows by one, so that the new id wins over a file that still holds the previous one.
     */
    public Identity becoming(NodeId other) {
        return new Identity(other, volumeId, name, adoptions + 1);
    }

    static Identity read(ByteBuffer in) {
        NodeId node = new NodeId(in.getLong(), in.getLong(), in.getInt());
        byte[] volume = new byte[VOLUME_ID_BYTES];
        in.get(volume);
        return new Identity(node, HexFormat.of().formatHex(volume), Sector.readText(in), in.getInt());
    }

    void write(ByteBuffer out) {
        out.putLong(nodeId.high()).putLong(nodeId.middle()).putInt(nodeId.low());
        out.put(HexFormat.of().parseHex(volumeId));
        Sector.writeText(name, out);
        out.putInt(adoptions);
    }
}
