package dev.kvorum.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.job.RestoreClaim;
import dev.kvorum.core.backup.job.RestoreClaim.Doubt;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** The store's record of the KVRestores that have run. */
public final class RestoreClaims {

    private final Carrier carrier;

    RestoreClaims(Carrier carrier) {
        this.carrier = carrier;
    }

    /**
     * Throws {@link BackupFailure} if the claim belongs to another uid, or may do so.
     *
     * @param clusters the ancestors, and last the running cluster
     */
    public void take(RestoreClaim claim, List<String> clusters, Doubt doubt) {
        List<String> uids = clusters.stream()
                .flatMap(cluster -> namesIn(directory(cluster, claim)).stream())
                .toList();
        if (uids.isEmpty() && doubt == Doubt.MAY_HAVE_RUN) {
            throw new BackupFailure(
                    Code.RESTORE_REPEATED,
                    "nothing was restored, because this KVRestore may have run before the cluster was recovered;"
                            + " delete it, also from Git, or to restore, use generateName or kvorum restore,"
                            + " or name a state after the recovery in spec.at or spec.backup");
        }
        if (uids.stream().anyMatch(uid -> !uid.equals(BackupRef.escaped(claim.uid())))) {
            throw new BackupFailure(
                    Code.RESTORE_REPEATED,
                    "nothing was restored, because the store has the record of a KVRestore of this name and spec;"
                            + " delete this one, or to restore again, create it under another name");
        }
        recordIfPossible(clusters.getLast(), claim);
    }

    /** A store that is full or read-only must not prevent an undo. The next backup writes the record of that. */
    private void recordIfPossible(String cluster, RestoreClaim claim) {
        try {
            record(cluster, claim);
        } catch (BackupFailure failure) {
            if (failure.code().mayPass()) {
                throw failure;
            }
        }
    }

    /** Writes the record unless it is there, because a locked bucket refuses to replace a file. */
    public void record(String cluster, RestoreClaim claim) {
        String directory = directory(cluster, claim);
        String name = BackupRef.escaped(claim.uid());
        if (!namesIn(directory).contains(name)) {
            carrier.put(directory + name, new byte[] {'\n'});
        }
    }

    private Set<String> namesIn(String directory) {
        return carrier.store.list(directory).fileSizes().keySet();
    }

    /** A KVRestore's name may be too long for a file. */
    private static String directory(String cluster, RestoreClaim claim) {
        byte[] hash = Carrier.sha256().digest(claim.manifest().getBytes(UTF_8));
        return new BackupRef(cluster, "restores").file(HexFormat.of().formatHex(hash, 0, 16) + "/");
    }
}
