package dev.kvorum.cli.bucket;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.format.PairFormat;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.transfer.Export;
import dev.kvorum.cli.transfer.Extract;
import dev.kvorum.cli.transfer.RedisExport;
import dev.kvorum.cli.transfer.Tally;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kvorum export}. */
@Command(name = "export", description = "Write a snapshot of a bucket as JSON lines or CSV, or into a running Redis.")
public final class ExportCommand extends TransferCommand {

    @Option(
            names = "--to",
            paramLabel = "TARGET",
            description = "A file, or " + ADDRESS + ". Default: standard output.")
    String to = "-";

    @Option(names = "--format", paramLabel = "jsonl|csv", description = "By default csv for a file *.csv, else jsonl.")
    @Nullable
    PairFormat format;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix.")
    String prefix = "";

    @Option(
            names = "--single-database",
            description = "Write only database 0, without the column database. Fails if another database has keys.")
    boolean isSingleDatabase;

    @Option(
            names = "--overwrite",
            description = "Write into a Redis that has keys, and replace those of the same name.")
    boolean overwrites;

    @Option(names = "--live", description = "Take no snapshot, but read each key at another time.")
    boolean isLive;

    @Override
    void transfer(Tally tally) throws IOException {
        boolean isAddress = to.startsWith("redis://") || to.startsWith("rediss://");
        boolean needsRedis = overwrites || hasRedisOptions();
        if (isAddress && (needsRedis || !isInDirectory())) {
            toRedis(tally);
        } else if (needsRedis) {
            throw new MisuseException("--overwrite, --cluster and --redis-… need --to " + ADDRESS);
        } else {
            if (isAddress) {
                tally.note("--to is taken for a file, because its directory exists; for Redis, run this elsewhere");
            }
            toFile(tally);
        }
    }

    /** Release 0.3.0 wrote {@code redis://name} into a directory named {@code redis:}, if there was one. */
    private boolean isInDirectory() {
        File parent = new File(to).getParentFile();
        return parent != null && parent.isDirectory();
    }

    private void toRedis(Tally tally) {
        if (format != null) {
            throw new MisuseException("--format is for files");
        }
        try (RedisSource redis = redis(to);
                Bucket source = target()) {
            checkCluster(redis);
            var export = new RedisExport(redis, tally);
            if (overwrites) {
                export.overwrite();
            }
            export.from(keysOf(source));
        }
    }

    private void toFile(Tally tally) throws IOException {
        Path file = Path.of(to).toAbsolutePath();
        if (printsPairs()) {
            write(printed(), tally);
        } else if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            // A pipe, device or link must not be replaced.
            write(new BufferedOutputStream(Files.newOutputStream(file)), tally);
        } else {
            replace(file, tally);
        }
    }

    /** An export that fails leaves the former file, and no part that could pass for the whole. */
    private void replace(Path file, Tally tally) throws IOException {
        Path directory = Objects.requireNonNull(file.getParent()).toRealPath();
        Path partial = Files.createTempFile(directory, file.getFileName() + ".", ".partial");
        partial.toFile().deleteOnExit();
        write(new BufferedOutputStream(Files.newOutputStream(partial, StandardOpenOption.DSYNC), 1 << 20), tally);
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private void write(OutputStream out, Tally tally) throws IOException {
        PairFormat byName = to.toLowerCase(Locale.ROOT).endsWith(".csv") ? PairFormat.CSV : PairFormat.JSONL;
        try (out;
                Bucket source = target()) {
            new Export(out, format == null ? byName : format, tally).from(keysOf(source));
        }
    }

    private Extract keysOf(Bucket source) {
        return new Extract(source, isSingleDatabase ? 1 : source.databases(), prefix, isLive);
    }

    @Override
    String verb() {
        return "exported";
    }

    @Override
    boolean printsPairs() {
        return to.equals("-");
    }
}
