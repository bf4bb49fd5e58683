package dev.kvorum.operator.users;

import dev.kvorum.crds.KVUser;
import dev.kvorum.crds.user.KVUserStatus;
import dev.kvorum.operator.act.Fence;
import dev.kvorum.operator.act.ServerWords;
import dev.kvorum.operator.act.UserApi;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.node.Sessions;
import dev.kvorum.operator.node.UserAdmin;
import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.node.UserReport;
import dev.kvorum.operator.users.plan.ClusterSeen;
import dev.kvorum.operator.users.plan.NodeUsers;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jboss.logging.Logger;

/** Makes the calls of a pass over users. Its writes go through only while this operator leads. Thread-safe. */
@Singleton
public class UserActor {

    private static final Logger LOG = Logger.getLogger(UserActor.class);

    private final UserApi api;
    private final UserAdmin nodes;
    private final Sessions sessions;
    private final Fence fence;

    @Inject
    public UserActor(UserApi api, UserAdmin nodes, Sessions sessions, Fence fence) {
        this.api = api;
        this.nodes = nodes;
        this.sessions = sessions;
        this.fence = fence;
    }

    UserApi api() {
        return api;
    }

    Session session(ClusterSeen cluster) {
        return sessions.of(cluster.clusterId());
    }

    NodeUsers ask(ClusterSeen cluster) {
        var answers = new TreeMap<String, Optional<List<UserReport>>>();
        cluster.live().forEach((pod, door) -> {
            try {
                answers.put(pod, nodes.users(door));
            } catch (NodeAdminException e) {
                LOG.debugf("cannot list the users of %s: %s", pod, e.getMessage());
            }
        });
        return NodeUsers.of(cluster, session(cluster), answers);
    }

    UserReport put(ClusterSeen cluster, String name, UserDocument document) {
        var answer = new ArrayList<UserReport>();
        change(cluster, (door, session) -> answer.add(nodes.putUser(door, session, name, document)));
        return answer.getFirst();
    }

    void declare(ClusterSeen cluster, Bucket bucket) {
        change(cluster, (door, session) -> nodes.declareBucket(door, session, bucket));
        LOG.infof(
                "%s/%s: declared the bucket %s",
                cluster.ref().namespace(), cluster.ref().name(), bucket.name());
    }

    void delete(ClusterSeen cluster, String name) {
        change(cluster, (door, session) -> nodes.deleteUser(door, session, name));
        LOG.infof(
                "%s/%s: deleted the user %s",
                cluster.ref().namespace(), cluster.ref().name(), name);
    }

    private void change(ClusterSeen cluster, ObjLongConsumer<Door> request) {
        if (!(session(cluster) instanceof Session.Open(long number))) {
            throw new NodeAdminException("the operator has no session with the metadata leader (authority) yet", 0);
        }
        try {
            fence.during(() -> request.accept(
                    Objects.requireNonNull(cluster.live().get(cluster.leader().orElseThrow())), number));
        } catch (NodeAdminException e) {
            sessions.refused(cluster.clusterId(), e);
            throw e;
        }
    }

    /** Writes the status if it differs, and returns whether it is there now. */
    boolean report(KVUser user, KVUserStatus status) {
        if (status.equals(user.getStatus())) {
            return true;
        }
        var told = new KVUser();
        told.getMetadata().setNamespace(user.getMetadata().getNamespace());
        told.getMetadata().setName(user.getMetadata().getName());
        told.getMetadata().setUid(user.getMetadata().getUid());
        told.setStatus(status);
        try {
            api.applyUserStatus(told);
            return true;
        } catch (KubernetesClientException e) {
            LOG.warnf("could not write the status of a KVUser: %s", ServerWords.of(e));
            return false;
        }
    }
}
