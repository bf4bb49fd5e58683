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

    /** Empty from a node of a version that cannot change its ring. */
    Optional<TransitionReport> transitions(Door door);

    RingAdmin resizing();

    /**
     * Opens a session with the authority, the Raft group of the node's cluster. From then on the authority refuses
     * changes that are sent under an earlier session, even if another operator opened it.
     *
     * @param operator name of this operator
     * @return the number of the session, to be sent with each change
     */
    long openSession(Door door, String operator);

    /** Declares a bucket. Does nothing if a bucket with the same name and settings is declared already. */
    void declareBucket(Door door, long session, BootstrapDocument.Bucket bucket);

    /** Changes how many replicas reads and writes of a declared bucket wait for, and whether hints count. */
    void alterBucket(Door door, long session, BootstrapDocument.Bucket bucket);

    /**
     * Gives these settings of a node new values without a restart, until its process ends. A setting without a value
     * gets its default.
     */
    void changeSettings(Door door, Map<String, @Nullable String> settings);

    /**
     * Sends the bootstrap document to a node. When this returns, the node has the document on disk. The same document
     * may be sent again.
     */
    void found(Door door, BootstrapDocument document);

    /**
     * Address and credentials of a node's admin API.
     *
     * @param host an IP address
     * @param token bearer token of the cluster; empty while the Secret that holds it does not exist
     */
    record Door(String host, int port, String token) {

        @Override
        public String toString() {
            return host + ":" + port;
        }
    }
}
