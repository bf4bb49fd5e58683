package dev.kvorum.cli.format;

import dev.kvorum.cli.value.Bytes;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The formats in which pairs are written. {@link PairReader} reads both back to equal bytes. */
public enum PairFormat {
    JSONL,
    CSV;

    /** Up to this size a value is one line. That covers release 0.2.0, which exported up to 8 MB by this measure. */
    private static final int MAX_WHOLE_BYTES = 8 << 20;

    private static final int PIECE_BYTES = 1 << 20;
    private static final int MAX_UNSORTED = 1_000;

    /** What stands before the first pair of a file with this many databases. */
    public String head(int databases) {
        return this == CSV ? Csv.head(databases) : JsonLines.mark(Completeness.BEGIN);
    }

    /** What stands behind the last pair, of so many lines. Without it an import takes the file for cut off. */
    public String tail(int databases, long rows, long problems) {
        String end = Completeness.end(rows, problems);
        return this == CSV ? Csv.mark(end, databases) : JsonLines.mark(end);
    }

    /**
     * Gives the sink the pair's line with its end, or one for each piece of a large value. Throws {@link
     * FormatException} before the first line if the format cannot hold the pair.
     */
    public void write(Pair pair, int databases, Consumer<String> lines) {
        if (pair.elements().sizeBytes() <= MAX_WHOLE_BYTES || pair.elements().count() == 1) {
            lines.accept(line(pair, whole(pair.elements()), "", databases));
            return;
        }
        AtomicLong total = new AtomicLong();
        AtomicLong number = new AtomicLong();
        split(pair.elements(), _ -> total.incrementAndGet());
        split(
                pair.elements(),
                piece -> lines.accept(line(pair, piece, number.incrementAndGet() + " of " + total, databases)));
    }

    /** Sorts what a scan has shuffled, so that equal values give equal lines. */
    private static List<Element> whole(Elements elements) {
        List<Element> all = new ArrayList<>();
        elements.forEach(all::add);
        if (elements.kind().isNamed() && (elements.isInFile() || all.size() > MAX_UNSORTED)) {
            all.sort(Comparator.comparing(element -> new Bytes(element.name())));
            if (elements.kind() == Kind.ZSET) {
                all.sort(Comparator.comparingDouble(Element::score));
            }
        }
        return all;
    }

    private static void split(Elements elements, Consumer<List<Element>> pieces) {
        List<Element> piece = new ArrayList<>();
        long bytes = 0;
        for (Element element : elements) {
            if (bytes >= PIECE_BYTES) {
                pieces.accept(piece);
                piece.clear();
                bytes = 0;
            }
            piece.add(element);
            bytes += element.sizeBytes();
        }
        pieces.accept(piece);
    }

    private String line(Pair pair, List<Element> elements, String piece, int databases) {
        Pair shown = pair.with(Elements.of(pair.kind(), elements));
        return this == CSV ? Csv.line(shown, piece, databases) : JsonLines.line(shown, piece);
    }
}
