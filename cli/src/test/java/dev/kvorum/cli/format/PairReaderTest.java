package dev.kvorum.cli.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.kvorum.cli.value.Bytes;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Elements;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Location;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.PairSink;
import dev.kvorum.cli.value.StreamId;
import dev.kvorum.cli.value.StreamPart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;

class PairReaderTest {

    private static final int MAX_CHARACTERS = 21_000_000;
    private static final String TABLE =
            "key,value,expiresAt\nGr\u00fc\u00dfe,'tis 5 \u20ac,2040-01-31T12:00:00.001Z\n007,\"a \"\"b\"\"\",\n";
    private static final String LINES = json("""
            {`key`:`Gr\u00fc\u00dfe`,`value`:`'tis 5 \u20ac`,`expiresAt`:`2040-01-31T12:00:00.001Z`}
            {`key`:`007`,`value`:`a \\`b\\``}
            """);

    private static final String ARRAY = "[" + LINES.strip().replace("\n", ",") + "]";
    private static final String INDENTED = ARRAY.replaceAll("[\\[{,]", "$0\n  ").replaceAll("[\\]}]", "\n$0");

    private static final List<String> SAVED = List.of(
            LINES,
            ARRAY,
            INDENTED,
            "\n " + ARRAY.replace("},", "}]\n[").replace("}]", "},]") + "[]",
            LINES.replace("{", "{\n"),
            ARRAY.replace("}", json(",`Owner`:[{`ttl`:`}]\\\\`}]}")),
            TABLE.replace("\n", ",Owner\n"),
            "[Export]\n" + TABLE,
            LINES.strip(),
            LINES.replace("}", json(",`Remarks`:[{}]}")),
            TABLE.replace("\n", ",Remarks\n"),
            TABLE,
            TABLE.replace(',', ';'),
            TABLE.replace(',', '\t'),
            TABLE.replace(",", ", "),
            "sep=;\n" + TABLE.replace(',', ';'),
            "Keys of \"May,,\n,,\n" + TABLE + ",,\n",
            TABLE.replace("\n", ",\n"),
            TABLE.replace("key,value,expiresAt", "KEY,Value,Expires At"),
            TABLE.replace("T12:00:00.001Z", " 13:00:00.001 +0100"));

    private static final List<String> AWKWARD = List.of(
            "=A1",
            "007",
            "'",
            "''a",
            " a ",
            "a;=A1",
            "\"",
            "\\",
            "a\r\nb\t",
            "\0",
            "\u00ff",
            "key",
            "\u00ef\u00bb\u00bf");

    private record Read(List<Pair> pairs, List<String> problems, List<String> notes) implements PairSink {
        @Override
        public void pair(long line, Pair pair) {
            List<Element> kept = new ArrayList<>();
            pair.elements().forEach(kept::add);
            pairs.add(pair.with(Elements.of(pair.kind(), kept)));
        }

        @Override
        public void problem(String message) {
            problems.add(message);
        }

        @Override
        public void note(String message) {
            notes.add(message);
        }

        String lines() {
            assertThat(problems).isEmpty();
            return String.join("", PairReaderTest.lines(PairFormat.JSONL, pairs));
        }
    }

    @Test
    void filesAsPeopleSaveThemGiveTheSamePairs() throws IOException {
        for (String text : SAVED) {
            for (String end : List.of("\n", "\r\n", "\r", "\n \n\n")) {
                for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)) {
                    String saved = text.replace("\n", end);
                    assertThat(read(saved.getBytes(charset), UTF_8).lines())
                            .as(saved)
                            .isEqualTo(LINES);
                    assertThat(read(("\uFEFF" + saved).getBytes(charset), UTF_8).lines())
                            .as(saved)
                            .isEqualTo(LINES);
                }
            }
        }
    }

    @Test
    void anotherEncodingIsAskedForAndThenRead() throws IOException {
        Charset windows = Charset.forName("windows-1252");
        assertThat(read(TABLE.getBytes(windows), UTF_8).problems())
                .singleElement()
                .asString()
                .startsWith("line 2: ")
                .contains("--encoding");
        assertThat(read(TABLE.getBytes(windows), windows).lines()).isEqualTo(LINES);
    }

    @Test
    void whatCannotBeReadIsNamedWithLineAndCause() throws IOException {
        refused(TABLE + "\n\"two\nlines\",x,\na,b,01/02/2040 12:00\n", "line 7: expiresAt \"01/02/2040 12:00\"");
        refused(TABLE + "a,b,2040-01-31 12:00\n", "line 4: expiresAt");
        refused(TABLE + "a,b,51166.5\n", "line 4: expiresAt");
        refused(TABLE + "a,b", "line 4: it has 2 of");
        refused(TABLE + "a,\"b", "line 4: a quoted cell");
        refused("key,value\na,1,5\n", "line 2: cell 3");
        refused("key,value,Owner\na,1,5,\n", "line 2: cell 4");
        refused("key,field,value\n", "line 1: \"field\" is unknown, and without it");
        refused("'key,'value\n 'a,'b\n", "line 2: a cell has spaces");
        refused("a,b\nc,d\n", "line 1: the file begins");
        refused("[\n" + LINES, "line 4, element 3: the array has no closing bracket");
        refused(ARRAY.substring(0, ARRAY.length() - 5), "line 1, element 2: it does not end");
        refused(ARRAY.replace("},", "},null,"), "line 1, element 2: it is not a JSON object");
        refused(ARRAY + "\r\n\r\n}", "line 3, element 3: neither an object");
        refused(INDENTED.replace("007\"", "007"), "line 7, element 2: a string does not end");
        refused(
                INDENTED.replace("\"007\"", "0 7"),
                "line 7, element 2: it is not JSON near character 11 of its line 2");
        refused(LINES + json("{`key`:`a`,`value`:`b"), "line 3: it ends within");
        refused(json("{`key`:`a`,`value`:`b`}") + LINES, "line 1: something follows");
        refused(json("{`key`:`a`,`value`:null}"), "line 1: value is missing");
        refused(json("{`key`:`a`,`value`:`\\ud83d`}"), "line 1: a character is broken");
        refused(json("{`key`:`a`,`value`:[[]],`kind`:`list`}"), "line 1: a list has");
        assertThat(read("key,value\na,b").notes()).singleElement().asString().startsWith("line 2: it has no line end");
    }

    @Test
    void anExtraColumnIsSkippedWithOneWarning() throws IOException {
        for (String name : List.of("Notes", "Comment", "id", "Date", "created_at", "Customer type", "Settled", "#")) {
            for (String file :
                    List.of(TABLE.replace("\n", "," + name + "\n"), LINES.replace("}", json(",`" + name + "`:1}")))) {
                Read read = read(file);
                assertThat(read.lines()).isEqualTo(LINES);
                assertThat(read.notes())
                        .containsExactly("line 1: \"" + name + "\" is unknown, and is skipped in the whole file");
            }
        }
        assertThat(read(TABLE.replace("\n", ",Remarks\n")).notes()).isEmpty();
    }

    @Test
    void aColumnThatResemblesAKnownOneIsRefusedWithItsName() throws IOException {
        Map<String, List<String>> meant = Map.of(
                "expiresAt",
                        List.of("ttl", "TTL (s)", "ttlMs", "expires", "Expiry", "exipry", "expirsAt", "valid_until"),
                "value", List.of("vaule", "Values", "val"),
                "key", List.of("keys", "kye"),
                "kind", List.of("type", "Data Type", "knid"),
                "contentType", List.of("MIME", "contnetType"),
                "valueBase64", List.of("value_b64", "encoding"));
        for (Map.Entry<String, List<String>> field : meant.entrySet()) {
            for (String name : field.getValue()) {
                String message = "line 1: \"" + name + "\" is unknown, but resembles " + field.getKey() + ";";
                refused("key,value," + name + "\n", message);
                refused(json("{`key`:`a`,`value`:`b`,`" + name + "`:1}"), message);
            }
        }
        refused("key;vaule\na;b\n", "line 1: \"vaule\" is unknown, but resembles value;");
    }

    @Test
    void anArrayOnOneLineMayBeLongerThanAnyLine() throws IOException {
        String element = json("{`key`:`k`,`value`:`") + "x".repeat(MAX_CHARACTERS / 20) + json("`}");
        Read read = read("[" + String.join(",", Collections.nCopies(21, element)) + "]");
        assertThat(read.problems()).isEmpty();
        assertThat(read.pairs()).hasSize(21);
    }

    @Test
    void aValueThatSpansLinesLosesItsIndentation() throws IOException {
        Read read = read(json("[{`key`:`k`,`value`: {\r\n  `a \\` b\\\\`: [1.10, ` `]\r\n}}]"));
        assertThat(read.pairs().getFirst().elements().joined())
                .asString(UTF_8)
                .isEqualTo(json("{`a \\` b\\\\`:[1.10,` `]}"));
    }

    @Test
    void aLineOrQuoteWithoutEndIsRefused() throws IOException {
        String endless = "x".repeat(MAX_CHARACTERS + 100_000);
        refused(LINES + endless, "line 3: it is longer");
        refused("[{" + endless, "line 1, element 1: it is longer");
        refused(TABLE + "a,\"\n" + endless, "line 4: it is longer");
    }

    @Test
    void aStringMayBeLongerThanTheJsonParserAllowsByDefault() throws IOException {
        int length = StreamReadConstraints.DEFAULT_MAX_STRING_LEN + 1;
        Read read = read(json("{`key`:`k`,`value`:`") + "x".repeat(length) + json("`}"));
        assertThat(read.pairs()).map(pair -> pair.elements().joined().length).containsExactly(length);
    }

    @Test
    void aJsonValueIsKeptAsWritten() throws IOException {
        assertThat(read(json("{`key`:7,`value`: {`a`: [1.10]} }")).lines())
                .isEqualTo(json("{`key`:`7`,`value`:`{\\`a\\`: [1.10]}`,`contentType`:`application/json`}\n"));
    }

    @Test
    void exportsReadBackToEqualBytes() throws IOException {
        for (PairFormat format : PairFormat.values()) {
            Read read = read(written(format, awkward()));
            assertThat(read.pairs())
                    .map(PairReaderTest::exactly)
                    .isEqualTo(awkward().stream().map(PairReaderTest::exactly).toList());
        }
    }

    @Test
    void everyExportedCellIsTextToASpreadsheet() throws IOException {
        String file = written(PairFormat.CSV, awkward()).substring(1);
        try (CSVParser parser = CSVParser.parse(file, CSVFormat.EXCEL)) {
            assertThat(parser.stream().flatMap(CSVRecord::stream))
                    .contains("'=A1", "'007")
                    .allMatch(cell -> cell.isEmpty() || cell.startsWith("'"));
        }
        assertThat(file).doesNotContain(";=", "\t");
    }

    @Test
    void aLargeValueGoesInPieces() throws IOException {
        List<Element> slices = Stream.of("a", "b", "c", "d", "e", "f", "g", "h")
                .map(letter -> new Element(letter.repeat(1 << 20).getBytes(UTF_8)))
                .toList();
        Pair large = pair(new byte[] {'k'}, Kind.STRING, slices);
        String file = written(PairFormat.JSONL, List.of(large));
        assertThat(file.lines().filter(line -> line.contains("key"))).hasSize(8);
        assertThat(exactly(read(file).pairs().getFirst()).equals(exactly(large)))
                .isTrue();
    }

    @Test
    void oneDatabaseHasNoColumnForItAndEightMegabytesAreOneLine() {
        assertThat(PairFormat.CSV.head(1).replaceAll("[\uFEFF\"']", ""))
                .isEqualTo("key,value,expiresAt,contentType,kind,keyBase64,valueBase64,kvorumExport\r\n");
        List<Element> eightMegabytes =
                Collections.nCopies(8_000, new Element("x".repeat(984).getBytes(UTF_8)));
        List<String> lines = new ArrayList<>();
        PairFormat.CSV.write(pair(new byte[] {'k'}, Kind.LIST, eightMegabytes), 1, lines::add);
        assertThat(lines.stream().map(line -> line.substring(line.lastIndexOf("'list"))))
                .containsExactly("'list\",\"\",\"\",\"\"\r\n");
    }

    @Test
    void aKeyThatLacksAPieceIsSkipped() throws IOException {
        String head = "key,value,kind\n";
        List<String> rows = List.of("k,[1],list 1 of 3\n", "k,[2],list 2 of 3\n", "k,[3],list 3 of 3\n");
        assertThat(read(head + String.join("", rows)).lines())
                .isEqualTo(json("{`key`:`k`,`value`:[`1`,`2`,`3`],`kind`:`list`}\n"));
        for (int missing = 1; missing <= 3; missing++) {
            Read read = read(head + String.join("", rows).replace(rows.get(missing - 1), ""));
            assertThat(read.pairs()).isEmpty();
            assertThat(read.problems()).singleElement().asString().contains("piece " + missing + " of 3 is missing");
        }
    }

    private static List<Pair> awkward() {
        byte[] none = {};
        List<Pair> pairs = new ArrayList<>();
        Elements empty = Elements.of(Kind.STRING, List.of(new Element(none)));
        pairs.add(new Pair(new Location(0, none), empty, Pair.OCTETS, Pair.NEVER));
        for (String text : AWKWARD) {
            byte[] bytes = text.getBytes(ISO_8859_1);
            Elements string = Elements.of(Kind.STRING, List.of(new Element(bytes)));
            pairs.add(new Pair(new Location(0, bytes), string, "text/plain; charset=latin1", 1L << 47));
            pairs.add(new Pair(new Location(0, bytes), empty, Pair.OCTETS, Pair.NEVER));
            Stream.of(Kind.LIST, Kind.SET)
                    .forEach(kind -> pairs.add(pair(bytes, kind, List.of(new Element(bytes), new Element(none)))));
            pairs.add(pair(bytes, Kind.LIBRARY, List.of(new Element(bytes))));
            pairs.add(pair(bytes, Kind.HASH, List.of(new Element(bytes, none))));
            pairs.add(pair(bytes, Kind.HASH, List.of(new Element(bytes, none), Element.field(none, bytes, 7))));
            pairs.add(pair(
                    bytes,
                    Kind.ZSET,
                    List.of(new Element(bytes, "-inf".getBytes(UTF_8)), new Element(none, "1e+30".getBytes(UTF_8)))));
            pairs.add(pair(bytes, Kind.STREAM, stream(new Bytes(bytes))));
        }
        return pairs;
    }

    private static List<Element> stream(Bytes name) {
        StreamId id = new StreamId(-1, 5);
        return Stream.of(
                        new StreamPart.Counters(id, 9, StreamId.LOWEST),
                        new StreamPart.Group(name, id, StreamPart.UNKNOWN),
                        new StreamPart.GroupConsumer(name, name),
                        new StreamPart.Entry(new StreamId(1, 0), Collections.nCopies(2, name.array())),
                        new StreamPart.Entry(id, Collections.nCopies(4, name.array())),
                        new StreamPart.Pending(id, name, name, 1_234, 3))
                .map(StreamPart::element)
                .toList();
    }

    private static Pair pair(byte[] key, Kind kind, List<Element> elements) {
        return new Pair(new Location(15, key), Elements.of(kind, elements), Pair.OCTETS, 5);
    }

    private static String exactly(Pair pair) {
        StringBuilder text = new StringBuilder();
        pair.elements().forEach(element -> {
            Arrays.stream(element.words()).forEach(word -> text.append(new String(word, ISO_8859_1) + "|"));
            text.append('\n');
        });
        return Arrays.toString(pair.key())
                + pair.location().database()
                + pair.kind()
                + text
                + pair.expiresAtMs()
                + (pair.kind() == Kind.STRING ? pair.contentType() : "");
    }

    private static String written(PairFormat format, List<Pair> pairs) {
        List<String> lines = lines(format, pairs);
        return format.head(16) + String.join("", lines) + format.tail(16, lines.size(), 0);
    }

    private static List<String> lines(PairFormat format, List<Pair> pairs) {
        List<String> lines = new ArrayList<>();
        pairs.forEach(pair -> format.write(pair, 16, lines::add));
        return lines;
    }

    private static String json(String text) {
        return text.replace('`', '"');
    }

    private static void refused(String file, String start) throws IOException {
        assertThat(read(file).problems()).singleElement().asString().startsWith(start);
    }

    private static Read read(String file) throws IOException {
        return read(file.getBytes(UTF_8), UTF_8);
    }

    private static Read read(byte[] file, Charset encoding) throws IOException {
        Read read = new Read(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        try {
            PairReader.read(
                    new SavedText(new ByteArrayInputStream(file), encoding, MAX_CHARACTERS),
                    new FileHints(encoding, List.of("remarks")),
                    read);
        } catch (FormatException e) {
            read.problem(String.valueOf(e.getMessage()));
        }
        return read;
    }
}
