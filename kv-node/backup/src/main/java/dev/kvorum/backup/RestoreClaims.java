package dev.kvorum.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.job.RestoreClaim;
import java.util.HexFormat;
import java.util.List;

/** The store's record of the KVRestores that have run. */
public final class RestoreClaims {

    private final Carrier carrier;

    RestoreClaims(Carrier carrier) {
        this.carrier = carrier;
    }

    /**
     * Throws {@link BackupFailure} if the claim belongs to another uid.
     *
     * @param clusters the ancestors, and last the running cluster
     */
    public void take(RestoreClaim claim, List<String> clusters) {
        String own = BackupRef.escaped(claim.uid());
        boolean isTaken = clusters.stream()
                .flatMap(cluster -> carrier.store.list(directory(cluster, claim)).fileSizes().keySet().stream())
                .anyMatch(name -> !name.equals(own));
        if (isTaken) {
            throw new BackupFailure(
                    Code.RESTORE_REPEATED,
                    "nothing was restored, because the store has the record of a KVRestore of this name and spec;"
                            + " delete this one, or to restore again, create it under another name");
        }
        try {
            carrier.put(directory(clusters.getLast(), claim) + own, new byte[] {'\n'});
        } catch (BackupFailure failure) {
            // A store that is full or read-only must not prevent an undo.
            if (failure.code().mayPass()) {
                throw failure;
            }
        }
    }

    /** A KVRestore's name may be too long for a file. */
    private static String directory(String cluster, RestoreClaim claim) {
        byte[] hash = Carrier.sha256().digest(claim.manifest().getBytes(UTF_8));
        return new BackupRef(cluster, "restores").file(HexFormat.of().formatHex(hash, 0, 16) + "/");
    }
}
