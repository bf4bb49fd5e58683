package dev.kvorum.operator.plan.store;

import dev.kvorum.crds.backup.Restore;
import dev.kvorum.crds.backup.Store;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.backup.BackupFiles;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.desired.store.StoreVolume;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The files that tell nodes where backups lie, and whether the nodes have them.
 *
 * <p>While a Secret is missing or bad, the files of an unchanged store stay, so that one failed read ends no running
 * backup. Those of a changed store are withdrawn: they may lack the encryption that the spec now asks for.
 */
public final class Stores {

    private static final String BACKUP = "backup";
    private static final String RESTORE = "restore";

    private final Observed seen;
    private final Map<String, byte[]> stored;
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final Map<String, String> problems = new TreeMap<>();

    /** For an observation with a valid spec. */
    public Stores(Observed seen) {
        this.seen = seen;
        this.stored = seen.secret(seen.cluster().keysSecret())
                .map(ClusterSecrets::files)
                .orElseGet(TreeMap::new);
        var secrets = new StoreSecrets(seen);
        Optional.ofNullable(seen.spec().backup())
                .ifPresent(backup -> add(BACKUP, backup.store(), () -> secrets.files(backup)));
        restoreStore().ifPresent(store -> add(RESTORE, store, () -> BackupFiles.of(null, secrets.settings(store))));
    }

    private Optional<Store> restoreStore() {
        return Optional.ofNullable(seen.spec().restore()).map(Restore::store);
    }

    private void add(String use, Store store, Supplier<BackupFiles> making) {
        String note = use + ".made-from";
        byte[] source = Stamp.hash(store).getBytes(StandardCharsets.UTF_8);
        try {
            files.putAll(making.get().files());
            files.put(note, source);
        } catch (InvalidKeys e) {
            problems.put(use, "spec." + use + ".store: " + e.getMessage());
            if (Arrays.equals(source, stored.get(note))) {
                stored.entrySet().stream()
                        .filter(file -> file.getKey().startsWith(use))
                        .forEach(file -> files.put(file.getKey(), file.getValue()));
            }
        }
    }

    /** What {@code <cluster>-keys} is to hold beside the keys. */
    public Map<String, byte[]> files() {
        return Collections.unmodifiableMap(files);
    }

    /** What a node reports once it has read the files. */
    public String hash() {
        return new BackupFiles(files).hash();
    }

    public boolean areStored() {
        return new BackupFiles(stored).hash().equals(hash());
    }

    /** Why {@code spec.backup.store} cannot be used. */
    public Optional<String> backupProblem() {
        return Optional.ofNullable(problems.get(BACKUP));
    }

    /** Why the store from which the cluster is to be founded cannot be used. */
    public Optional<String> restoreProblem() {
        return Optional.ofNullable(problems.get(restoreStore().isPresent() ? RESTORE : BACKUP));
    }

    /** The pods whose nodes answer, but lack the present files or the mount of a store. */
    public List<String> awaited() {
        String hash = hash();
        return seen.pods().stream()
                .filter(pod -> pod.answer().heard().isPresent() && !(hasFiles(pod, hash) && hasMounts(pod)))
                .map(PodSeen::name)
                .toList();
    }

    private static boolean hasFiles(PodSeen pod, String hash) {
        return pod.answer()
                .heard()
                .map(NodeReport::keys)
                .filter(keys -> hash.equals(keys.backupHash()))
                .isPresent();
    }

    private boolean hasMounts(PodSeen pod) {
        return seen.madeFrom(pod)
                .map(ZoneSettings::storeClaims)
                .orElse(List.of())
                .containsAll(StoreVolume.claims(seen.spec()));
    }
}
