package dev.kvorum.operator.node;

import jakarta.inject.Singleton;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sessions that this operator process has opened, by cluster id. A cluster accepts changes only under its latest
 * session. When a KVCluster is deleted and applied again over its old volumes, its cluster id stays, and the session
 * remains valid.
 *
 * <p>If another operator has opened a later session, this process opens no new one for the cluster. Otherwise the two
 * operators would end each other's sessions for ever. Safe for use by many threads.
 */
@Singleton
public class Sessions {

    private static final Session NONE = new Session.None();

    private final Map<String, Session> byCluster = new ConcurrentHashMap<>();

    public Session of(String clusterId) {
        return byCluster.getOrDefault(clusterId, NONE);
    }

    public void opened(String clusterId, long number) {
        byCluster.putIfAbsent(clusterId, new Session.Open(number));
    }

    /** Forgets a session that the authority no longer knows, so that the next pass opens a new one. */
    public void forgotten(String clusterId) {
        byCluster.remove(clusterId);
    }

    public void superseded(String clusterId, String why) {
        byCluster.put(clusterId, new Session.Superseded(why));
    }

    /** Notes what a refused change says about the session. */
    public void refused(String clusterId, NodeAdminException refusal) {
        if (refusal.isSuperseded()) {
            superseded(clusterId, String.valueOf(refusal.getMessage()));
        } else if (refusal.isSessionUnknown()) {
            forgotten(clusterId);
        }
    }
}
