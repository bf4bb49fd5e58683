package dev.kvorum.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import java.io.IOException;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Drops the pairs of a file that an earlier run has stored, and moves the bookmark after each batch. It knows the file
 * by a checksum of those pairs, so a pipe can be resumed too, and a file that was fixed further down.
 */
final class ResumedFile implements PairSink {

    private final Import store;
    private final Bookmark bookmark;
    private final Bookmark.Place start;
    private final CRC32C checksum = new CRC32C();
    private long pairs;

    ResumedFile(Import store, Bookmark bookmark) throws IOException {
        this.store = store;
        this.bookmark = bookmark;
        this.start = bookmark.open();
    }

    @Override
    public void pair(long line, Pair pair) {
        pairs++;
        sum(pair.key());
        for (Element element : pair.elements()) {
            List<byte[]> words = List.of(element.words());
            // The progress files of release 0.2.0 have each score before its member.
            (pair.kind() == Kind.ZSET ? words.reversed() : words).forEach(this::sum);
        }
        if (pair.location().database() != 0) {
            checksum.update(pair.location().database());
        }
        sum((pair.kind() + pair.contentType() + pair.expiresAtMs()).getBytes(UTF_8));
        if (pairs > start.count()) {
            store.pair(line, pair);
            if (store.isFlushed()) {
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
            store.problem(message);
        } else {
            store.note(message);
        }
    }

    @Override
    public void note(String message) {
        store.note(message);
    }
}
