package dev.kvorum.operator.backups;

import dev.kvorum.crds.KVBackup;
import dev.kvorum.crds.KVRestore;
import dev.kvorum.crds.backup.JobStatus;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A running cluster with the kinds for backups, and the Secrets {@code s3-keys} and {@code backup-key}. */
record BackupGround(Ground ground) {

    static final String S3 = "s3: {bucket: backups, endpoint: 'http://127.0.0.1:1', credentialsSecret: s3-keys}";
    static final String PASSWORD = "made-up-password";

    static BackupGround of(Ground ground) {
        var made = new BackupGround(ground.runUntilIdle());
        ground.api.install(KVBackup.class);
        ground.api.install(KVRestore.class);
        ground.api.putSecret("s3-keys", Map.of("AWS_ACCESS_KEY_ID", "made-up", "AWS_SECRET_ACCESS_KEY", PASSWORD));
        ground.api.putSecret("backup-key", Map.of("current", "ab".repeat(32), "former", "cd".repeat(32)));
        return made;
    }

    static BackupGround ofOne() {
        return of(Ground.of("replicas: 1\nshards: 1\nzones: [{name: zone-a}]\nreplication: {factor: 1}"));
    }

    BackupGround backUpTo(String store, String fields) {
        ground.apply("backup: {store: {" + store + "}, " + fields + "}");
        return this;
    }

    void askBackup(String name) {
        ground.api.put(Serialization.unmarshal(
                "metadata: {name: " + name + "}\nspec: {cluster: demo, full: true}", KVBackup.class));
    }

    void askRestore(String fields) {
        ground.api.put(Serialization.unmarshal(
                "metadata: {name: undo}\nspec: {cluster: demo, bucket: orders, " + fields + "}", KVRestore.class));
    }

    void end(String phase, @Nullable String code) {
        ground.runUntilIdle().jobs.become(phase, code);
        ground.runUntilIdle();
    }

    String backup(String name) {
        return brief(ground.api.get(KVBackup.class, name).getStatus());
    }

    String restore() {
        return brief(ground.api.get(KVRestore.class, "undo").getStatus());
    }

    private static String brief(JobStatus status) {
        return status.phase() + " " + status.conditions().getFirst().reason();
    }

    List<String> backups() {
        return ground.api
                .all(KVBackup.class)
                .map(backup -> backup.getMetadata().getName())
                .toList();
    }

    String backedUp() {
        Condition condition = ground.condition(ConditionType.BACKED_UP);
        return condition.status() + " " + condition.reason() + ": " + condition.message();
    }

    double gauge(String name) {
        return ground.meters.get("kvorum.cluster." + name).gauge().value();
    }

    BackupFiles files() {
        return new BackupFiles(ClusterSecrets.files(ground.api.get(Secret.class, "demo-keys")));
    }
}
