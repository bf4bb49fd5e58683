package dev.kvorum.operator.backups;

import dev.kvorum.crds.KVBackup;
import dev.kvorum.crds.KVRestore;
import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.operator.act.Announcer;
import dev.kvorum.operator.act.Api;
import dev.kvorum.operator.act.Fence;
import dev.kvorum.operator.act.News;
import dev.kvorum.operator.act.ServerWords;
import dev.kvorum.operator.backups.plan.JobRequest;
import dev.kvorum.operator.node.JobAdmin;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.Session;
import dev.kvorum.operator.node.Sessions;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Makes the calls of a {@link BackupPass}. Its writes go through only while this operator leads. Thread-safe. */
@Singleton
public class JobActor {

    private static final Logger LOG = Logger.getLogger(JobActor.class);

    private final Api api;
    private final JobAdmin nodes;
    private final Sessions sessions;
    private final Fence fence;
    private final Announcer announcer;

    @Inject
    public JobActor(Api api, JobAdmin nodes, Sessions sessions, Fence fence, Announcer announcer) {
        this.api = api;
        this.nodes = nodes;
        this.sessions = sessions;
        this.fence = fence;
        this.announcer = announcer;
    }

    Session session(String clusterId) {
        return sessions.of(clusterId);
    }

    Optional<JobsReport> jobs(NodeAdmin.Door door) {
        return nodes.jobs(door);
    }

    JobReport submit(NodeAdmin.Door door, String clusterId, JobOrder order) {
        if (!(session(clusterId) instanceof Session.Open(long number))) {
            throw new NodeAdminException("the operator has no session with the metadata leader (authority) yet", 0);
        }
        var answer = new ArrayList<JobReport>();
        try {
            fence.during(() -> answer.add(nodes.submit(door, number, order)));
            return answer.getFirst();
        } catch (NodeAdminException e) {
            sessions.refused(clusterId, e);
            throw e;
        }
    }

    /** A KVBackup of this name was made within the same minute, and so does as well. */
    void create(KVBackup backup) {
        try {
            api.create(backup);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /** A missing mark only weakens a guard, so it must not hold up a restore. */
    void mark(KVRestore patch) {
        try {
            api.overwrite(patch);
        } catch (KubernetesClientException e) {
            LOG.warnf("could not annotate KVRestore %s: %s", patch.getMetadata().getName(), ServerWords.of(e));
        }
    }

    void remove(JobRequest wish) {
        api.remove(
                wish.resource(),
                new Preconditions(null, wish.resource().getMetadata().getUid()));
    }

    /** Writes the status if it differs. It names the version that was read, so an old copy reopens no ended job. */
    void report(JobRequest wish, JobStatus status) {
        if (wish.status().equals(Optional.of(status))) {
            return;
        }
        ObjectMeta read = wish.resource().getMetadata();
        CustomResource<?, JobStatus> told = wish.resource() instanceof KVBackup ? new KVBackup() : new KVRestore();
        told.getMetadata().setNamespace(read.getNamespace());
        told.getMetadata().setName(read.getName());
        told.getMetadata().setUid(read.getUid());
        told.getMetadata().setResourceVersion(read.getResourceVersion());
        told.setStatus(status);
        api.applyStatus(told);
        if (status.phase().isFinal() && !wish.hasEnded()) {
            Condition end = status.conditions().getFirst();
            News.Tone tone = status.phase() == JobStatus.Phase.COMPLETED ? News.Tone.NORMAL : News.Tone.WARNING;
            announcer.event(told, new News(end.reason(), end.message(), tone));
        }
    }
}
