package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.resp.TransferException;
import dev.kvorum.cli.source.Database;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The file that says how far an import has come. All before its place is acknowledged or reported. */
final class Bookmark {

    private static final Pattern FORM = Pattern.compile(
            "kvorum import (\\S+) at (\\d{1,18}) (\\d+) counts (\\d{1,18}) (\\d{1,18}) (\\d{1,18})\\s*");

    private final @Nullable Path file;
    private final String task;
    private final Tally tally;

    /** In a file, the number of pairs and their checksum. In Redis, a database's index and its cursor. */
    record Place(long count, String mark) {
        static final Place START = new Place(0, Database.START);
    }

    /** Without a file, nothing is kept. The task names all that must be the same for a place to be valid. */
    Bookmark(@Nullable Path file, String task, Tally tally) {
        this.file = file;
        this.task = UUID.nameUUIDFromBytes(task.getBytes(UTF_8)).toString();
        this.tally = tally;
    }

    /** Where to begin. The earlier runs' counts go into the tally, so that their problems still fail the import. */
    Place open() throws IOException {
        if (file == null || !Files.exists(file)) {
            save(Place.START);
            return Place.START;
        }
        Matcher saved = FORM.matcher(
                Files.isRegularFile(file) && Files.size(file) < 1_000 ? Files.readString(file, ISO_8859_1) : "");
        if (!saved.matches()) {
            throw new TransferException(file + " is not the progress of an import; give --resume a new file");
        } else if (!saved.group(1).equals(task)) {
            throw outdated("the bucket or the source has changed, or Redis has restarted or moved slots");
        }
        tally.add(Long.parseLong(saved.group(4)), Long.parseLong(saved.group(5)), Long.parseLong(saved.group(6)));
        tally.note("resuming after " + tally.keys() + " keys and " + tally.problems() + " problems");
        return new Place(Long.parseLong(saved.group(2)), saved.group(3));
    }

    TransferException outdated(String cause) {
        return new TransferException("cannot resume: " + cause + "; delete " + file + " to start over");
    }

    void save(Place place) {
        if (file == null) {
            return;
        }
        String text = "kvorum import %s at %s %s counts %s %s %s%n"
                .formatted(task, place.count(), place.mark(), tally.keys(), tally.expired(), tally.problems());
        try {
            Files.move(Files.writeString(Path.of(file + ".partial"), text), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void remove() throws IOException {
        if (file != null) {
            Files.deleteIfExists(file);
        }
    }
}
