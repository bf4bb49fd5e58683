package dev.kvorum.cli.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.compare.Check;
import dev.kvorum.cli.compare.Verify;
import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.follow.FeedTrial;
import dev.kvorum.cli.follow.Follow;
import dev.kvorum.cli.follow.FormerKeys;
import dev.kvorum.cli.follow.SinglePass;
import dev.kvorum.cli.format.FileHints;
import dev.kvorum.cli.format.PairFormat;
import dev.kvorum.cli.format.PairReader;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.transfer.Export;
import dev.kvorum.cli.transfer.Import;
import dev.kvorum.cli.transfer.Tally;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kvorum import}. */
@Command(name = "import", description = "Store keys from JSON lines, CSV or a running Redis.")
public final class ImportCommand extends TransferCommand {

    @Option(
            names = "--from",
            required = true,
            paramLabel = "SOURCE",
            description = "A file, - for the standard input, or " + ADDRESS + ".")
    String from = "";

    @Option(
            names = "--resume",
            paramLabel = "FILE",
            description = "Save the progress in this file, and resume from it.")
    @Nullable
    Path progress;

    @Option(names = "--dry-run", description = "Store nothing; print what is read as JSON lines.")
    boolean isDry;

    @Option(names = "--check", description = "Store nothing; report what of this Redis would not work.")
    boolean checks;

    @Option(names = "--follow", description = "Keep copying what changes in Redis, until the cut-over.")
    boolean follows;

    @Option(
            names = "--cut-over",
            paramLabel = "FILE",
            description = "With --follow: finish once this file exists. Default: at Enter.")
    @Nullable
    Path cutOver;

    @Option(
            names = "--quiet-seconds",
            paramLabel = "N",
            description = "With --follow: how long Redis must go unwritten at the cut-over. Default: 10 to 60.")
    @Nullable
    Integer quietSeconds;

    @Option(names = "--prune", description = "If the bucket has keys: delete the keys and functions that Redis lacks.")
    boolean prunes;

    @Option(names = "--keep", description = "If the bucket has keys: keep those that Redis lacks.")
    boolean keeps;

    @Option(names = "--live", description = "Without --follow: accept an inexact copy of a Redis that is written.")
    boolean isLive;

    @Option(
            names = "--trust-notifications",
            description = "With --follow: notify-keyspace-events has EA or KA, although Redis hides it.")
    boolean trustsNotifications;

    @Option(names = "--verify", description = "Store nothing; report how the bucket differs from Redis.")
    boolean verifies;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of a non-Unicode file, such as windows-1252.")
    Charset encoding = UTF_8;

    @Option(names = "--ignore", split = ",", paramLabel = "NAME", description = "Columns or fields to leave out.")
    List<String> ignored = new ArrayList<>();

    private long readBytes;
    private long fileBytes;

    private void checkOptions() {
        boolean migrates = checks || follows || verifies;
        if (migrates
                && Stream.of(checks, follows, verifies, isDry, progress != null, isLive)
                                .filter(isGiven -> isGiven)
                                .count()
                        > 1) {
            throw new MisuseException("give only one of --check, --follow, --verify, --dry-run, --resume and --live");
        } else if (!follows && (cutOver != null || quietSeconds != null || trustsNotifications)) {
            throw new MisuseException("--cut-over, --quiet-seconds and --trust-notifications need --follow");
        } else if (quietSeconds != null && quietSeconds < 1) {
            throw new MisuseException("--quiet-seconds must be 1 or more");
        } else if (prunes && keeps) {
            throw new MisuseException("give either --prune or --keep");
        } else if ((prunes || keeps) && (checks || verifies || isDry)) {
            throw new MisuseException(
                    "--check, --verify and --dry-run store nothing, so they take no --prune or --keep");
        } else if (migrates && !from.contains("://")) {
            throw new MisuseException("--check, --follow and --verify need --from " + ADDRESS);
        }
    }

    @Override
    void transfer(Tally tally) throws IOException {
        checkOptions();
        if (from.contains("://")) {
            if (!ignored.isEmpty()) {
                throw new MisuseException("--ignore is for files");
            }
            fromRedis(tally);
        } else if (hasRedisOptions()) {
            throw new MisuseException("--cluster and --redis-… need --from " + ADDRESS);
        } else {
            fromFile(tally);
        }
    }

    private void fromFile(Tally tally) throws IOException {
        FileHints hints = new FileHints(encoding, ignored);
        fileBytes = new File(from).length();
        try (BufferedInputStream in = new BufferedInputStream(counting(open(from)));
                OutputStream out = printed()) {
            if (RdbFile.begins(in)) {
                throw new FailedException(rdbAdvice());
            } else if (prunes || keeps || isLive) {
                throw new MisuseException(
                        "--prune, --keep and --live need --from " + ADDRESS + "; a file only adds and replaces keys");
            } else if (!from.equals("-") && new File(from).isFile()) {
                try (InputStream again = open(from)) {
                    PairReader.requireWhole(again, hints);
                }
            }
            if (isDry) {
                PairReader.read(in, hints, new Export(out, PairFormat.JSONL, tally));
                return;
            }
            try (Bucket target = target()) {
                new Import(target, progress, tally).from(in, hints);
            }
        }
    }

    private String rdbAdvice() throws IOException {
        // A server without a password refuses AUTH.
        String program = (terminal().streams().variable("REDISCLI_AUTH").isEmpty() ? "" : "REDISCLI_AUTH= ")
                + (checkout().isPresent() ? "./kvorum" : "kvorum");
        return RdbFile.advice(
                from, program, root().commandLine().getParseResult().originalArgs());
    }

    private void fromRedis(Tally tally) throws IOException {
        try (RedisSource redis = redis(from);
                OutputStream out = printed()) {
            if (includesFunctions) {
                redis.includeFunctions();
            }
            checkCluster(redis);
            if (isDry) {
                redis.read(new Export(out, PairFormat.JSONL, tally));
                return;
            }
            Following following = follows ? new Following(terminal(), cutOver) : null;
            try (Bucket target = target()) {
                if (checks) {
                    new Check(redis, target, tally).run();
                    // It comes last, or the check would take it for a client that uses tracking.
                    FeedTrial.run(redis, tally::note);
                } else if (verifies) {
                    new Verify(redis, target, tally).run();
                } else if (following != null) {
                    if (!prunes && !keeps) {
                        new FormerKeys(redis, target).requireNone();
                    }
                    follow(new Follow(redis, target, tally, following::show), following);
                } else {
                    copy(new SinglePass(redis, target, tally));
                }
            }
        }
    }

    private void copy(SinglePass pass) throws IOException {
        if (prunes) {
            pass.prune();
        } else if (keeps) {
            pass.keep();
        }
        if (isLive) {
            pass.live();
        }
        pass.run(progress);
    }

    private void follow(Follow follow, Following following) {
        try (follow) {
            if (prunes) {
                follow.prune();
            } else if (keeps) {
                follow.keep();
            }
            if (trustsNotifications) {
                follow.trustNotifications();
            }
            if (quietSeconds != null) {
                follow.quietFor(Duration.ofSeconds(quietSeconds));
            }
            follow.until(following::isCutOverDue);
        }
    }

    private InputStream counting(InputStream file) {
        return new FilterInputStream(file) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int count = super.read(into, offset, length);
                readBytes += Math.max(0, count);
                return count;
            }
        };
    }

    @Override
    Share share() {
        return new Share(readBytes, fileBytes);
    }

    @Override
    String verb() {
        return isDry ? "read" : checks ? "checked" : verifies ? "compared" : "imported";
    }

    @Override
    String verdict() {
        return checks ? ", no problems found" : verifies ? ", no differences" : "";
    }

    @Override
    boolean printsPairs() {
        return isDry;
    }
}
