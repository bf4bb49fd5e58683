package dev.kvorum.storage.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The paths inside a data directory: the file {@code lock}, and the directory {@code store} with everything else. A
 * store is created under another name and renamed when it is complete, so a crash never leaves half of one. A store
 * that was replaced after damage may lie beside it, as {@code store.former}.
 */
public record StoreFiles(Path dataDir) {

    /** RocksDB's directory, in the form in which damage reports name files. */
    public static final String ROCKSDB = "store/rocksdb";

    public static final String STORE = "store";
    public static final String IDENTITY = "store/identity";
    public static final String COMMIT = "store/commit";
    public static final String STARTS = "store/starts";
    static final String DAMAGE = "store/damage";

    private static final Pattern LOG_FORMAT = Pattern.compile("\\d+\\.log|MANIFEST-\\d+");
    private static final String LOCK = "lock";
    private static final String UNFINISHED = "store.unfinished";
    private static final String SUCCESSOR = "store.successor";
    private static final String FORMER = "store.former";
    /** New file systems contain this directory, so a data directory that holds only it counts as empty. */
    private static final String LOST_AND_FOUND = "lost+found";

    public Path lock() {
        return dataDir.resolve(LOCK);
    }

    public Path store() {
        return dataDir.resolve(STORE);
    }

    /** The temporary directory in which a new store is created. A store that a crash left here may be deleted. */
    public Path unfinished() {
        return dataDir.resolve(UNFINISHED);
    }

    /** Where a fully created, empty store waits while the store that it replaces is moved aside. */
    public Path successor() {
        return dataDir.resolve(SUCCESSOR);
    }

    public Path successorIdentity() {
        return successor().resolve("identity");
    }

    /** Where a replaced store is kept, so that a person can find the cause of its damage. It is never opened again. */
    public Path former() {
        return dataDir.resolve(FORMER);
    }

    public Path rocksdb() {
        return dataDir.resolve(ROCKSDB);
    }

    /** Where imports write their table files. Whatever a crash left here may be deleted. */
    public Path imports() {
        return store().resolve("imports");
    }

    public Path identity() {
        return dataDir.resolve(IDENTITY);
    }

    public Path commit() {
        return dataDir.resolve(COMMIT);
    }

    public Path starts() {
        return dataDir.resolve(STARTS);
    }

    Path damage() {
        return dataDir.resolve(DAMAGE);
    }

    /** The files of a store that is being created, which still has a temporary name. */
    public StoreFiles inUnfinished() {
        return new StoreFiles(unfinished());
    }

    /** The name of a file that does not belong into the data directory of a new node, if there is one. */
    public Optional<String> stranger() throws IOException {
        try (Stream<Path> files = Files.list(dataDir)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(Predicate.not(List.of(LOCK, UNFINISHED, SUCCESSOR, FORMER, LOST_AND_FOUND)::contains))
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .findFirst();
        }
    }

    /** RocksDB's write-ahead logs, oldest first. */
    public List<Path> logs() throws IOException {
        return logsAndManifests().stream()
                .filter(file -> file.toString().endsWith(".log"))
                .toList();
    }

    /** Everything in RocksDB's log format: write-ahead logs, oldest first, then manifests. */
    public List<Path> logsAndManifests() throws IOException {
        if (!DurableFiles.exists(rocksdb())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(rocksdb())) {
            return files.filter(file ->
                            LOG_FORMAT.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** A file's name in the form that damage reports use: relative to the data directory. */
    public String name(Path file) {
        return dataDir.relativize(file).toString();
    }
}
