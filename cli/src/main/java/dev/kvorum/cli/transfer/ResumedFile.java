package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.format.Pair;
import dev.kvorum.cli.format.PairSink;
import java.io.IOException;
import java.util.zip.CRC32C;

/**
 * Drops the pairs of a file that an earlier run has stored, and moves the bookmark after each batch. It knows the file
 * by a checksum of those pairs, so a pipe can be resumed too, and a file that was mended further down.
 */
final class ResumedFile implements PairSink {

    private final Batches batches;
    private final Bookmark bookmark;
    private final Bookmark.Place start;
    private final CRC32C checksum = new CRC32C();
    private long pairs;

    ResumedFile(Batches batches, Bookmark bookmark) throws IOException {
        this.batches = batches;
        this.bookmark = bookmark;
        this.start = bookmark.open();
    }

    @Override
    public void pair(long line, Pair pair) {
        pairs++;
        sum(pair.key());
        pair.parts().forEach(this::sum);
        sum((pair.kind() + pair.contentType() + pair.expiresAtMs()).getBytes(UTF_8));
        if (pairs > start.count()) {
            batches.pair(line, pair);
            if (batches.isFlushed()) {
                bookmark.save(place());
            }
        } else if (pairs == start.count() && !place().equals(start)) {
            throw bookmark.outdated("the file has changed up to line " + line);
        }
    }

    void end() {
        if (pairs < start.count()) {
            throw bookmark.outdated("the file has become shorter");
        }
    }

    private void sum(byte[] bytes) {
        checksum.update(bytes.length);
        checksum.update(bytes);
    }

    private Bookmark.Place place() {
        return new Bookmark.Place(pairs, Long.toString(checksum.getValue()));
    }

    @Override
    public void problem(String message) {
        if (pairs >= start.count()) {
            batches.problem(message);
        } else {
            batches.note(message);
        }
    }

    @Override
    public void note(String message) {
        batches.note(message);
    }
}
