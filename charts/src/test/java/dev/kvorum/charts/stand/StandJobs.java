package dev.kvorum.charts.stand;

import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.Agent;
import dev.kvorum.operator.node.JobAdmin;
import dev.kvorum.operator.node.KeysReport;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Fakes nodes that have their backup files at once, and complete each job in no time. */
record StandJobs(Agent kubelet) implements JobAdmin {

    /** Null unless the pod's cluster has backups, as from a node without keys. */
    @Nullable
    KeysReport keys(String pod) {
        String cluster = pod.substring(0, pod.lastIndexOf("-zone-"));
        var files = new TreeMap<String, byte[]>();
        kubelet.find("secrets", cluster.equals("demo") ? "default" : cluster, cluster + "-keys")
                .map(secret -> Json.strings(secret, "data"))
                .orElseGet(TreeMap::new)
                .forEach((name, text) -> files.put(name, Base64.getDecoder().decode(text)));
        var backup = new BackupFiles(files);
        return backup.files().isEmpty()
                ? null
                : new KeysReport(KeyFiles.hash(files), List.of("1"), "optional", true, 0, null, backup.hash());
    }

    @Override
    public Optional<JobsReport> jobs(NodeAdmin.Door door) {
        return Optional.of(new JobsReport(List.of(), null, null, null, null, false));
    }

    @Override
    public JobReport submit(NodeAdmin.Door door, long session, JobOrder order) {
        String kind = order instanceof JobOrder.Take ? "backup" : "restore";
        return new JobReport("job", kind, null, "completed", "job", 0, null, 1, 1, null, null, null, null);
    }
}
