package dev.kvorum.cli.format;

/** The formats in which pairs are written. {@link PairReader} reads both back to equal bytes. */
public enum PairFormat {
    JSONL,
    CSV;

    /** What stands before the first pair. */
    public String head() {
        return this == CSV ? Csv.head() : "";
    }

    /** One line with its end. Throws {@link FormatException} if the format cannot hold the pair. */
    public String line(Pair pair) {
        return this == CSV ? Csv.line(pair) : JsonLines.line(pair);
    }
}
