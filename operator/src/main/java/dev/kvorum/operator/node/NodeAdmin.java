package dev.kvorum.operator.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Calls the admin API of nodes. A call may block for a few seconds. It throws {@link NodeAdminException} if the node
 * cannot be reached or refuses. Safe for use by many threads.
 */
public interface NodeAdmin {

    NodeReport node(Door door);

    List<MemberReport> members(Door door);

    RingReport ring(Door door);

    CopyReport copying(Door door);

    /**
     * Which nodes are to hold the shards, and how far the running moves of shards have come. Empty if the node's
     * version is too old to move shards.
     */
    Optional<TransitionReport> transitions(Door door);

    RingAdmin resizing();

    /**
     * Opens a session with the authority, to fence off earlier operator processes. From then on the authority refuses
     * changes that are sent under an earlier session, whichever operator opened it.
     *
     * @param operator name of this operator
     * @return the number of the session, to be sent with each change
     */
    long openSession(Door door, String operator);

    /** Creates a bucket in the cluster. Does nothing if a bucket with the same name and settings exists already. */
    void declareBucket(Door door, long session, BootstrapDocument.Bucket bucket);

    /**
     * Changes how many replicas the reads and writes of an existing bucket wait for, and whether its writes use a
     * sloppy quorum.
     */
    void alterBucket(Door door, long session, BootstrapDocument.Bucket bucket);

    /**
     * Changes settings of a running node without a restart. The new values last until its process ends. A null value
     * restores the setting's default.
     */
    void changeSettings(Door door, Map<String, @Nullable String> settings);

    /**
     * Sends an empty node the bootstrap document. When this returns, the node has the document on disk. The same
     * document may be sent again.
     */
    void found(Door door, BootstrapDocument document);

    /**
     * Address and credentials of a node's admin API.
     *
     * @param host an IP address
     * @param token bearer token of the cluster; empty while the Secret that holds it does not exist
     */
    record Door(String host, int port, String token, Trust trust) {

        public Door(String host, int port, String token) {
            this(host, port, token, Trust.PLAIN);
        }

        /** Host and port as a URL has them. */
        @Override
        public String toString() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }
}
