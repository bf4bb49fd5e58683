package dev.kvorum.cli.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.Run;
import dev.kvorum.cli.transfer.Export;
import dev.kvorum.cli.transfer.Tally;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples are what releases have written, so they never change. */
class CompletenessTest {

    private static final String PAIRS = """
            {"key":"user:1","value":"ada","expiresAt":"2040-01-31T12:00:00Z"}
            {"key":"jobs","value":["a","b"],"kind":"list"}
            """;

    private static final String JSONL =
            "{\"kvorumExport\":\"begin\"}\n" + PAIRS + "{\"kvorumExport\":\"end after 2 rows\"}\n";

    private static final String CSV = """
            \uFEFF"'key","'value","'expiresAt","'contentType","'kind","'keyBase64","'valueBase64","'kvorumExport"\r
            "'user:1","'ada","'2040-01-31T12:00:00Z","","","","",""\r
            "'jobs","'[""a"",""b""]","","","'list","","",""\r
            "","","","","","","","'end after 2 rows"\r
            """;

    private static final String FORMER_CSV = """
            \uFEFF"'key","'value","'expiresAt","'contentType","'kind","'keyBase64","'valueBase64"\r
            "'user:1","'ada","'2040-01-31T12:00:00Z","","","",""\r
            "'jobs","'[""a"",""b""]","","","'list","",""\r
            """;

    @TempDir
    Path directory;

    @Test
    void exportsOfAllReleasesAreReadWholeAlsoAsPeopleSaveThem() throws IOException {
        String array = "[" + JSONL.strip().replace("\n", ",\n") + "]";
        String unquoted = CSV.replaceAll("(?m)(?<=^|,)\"\"(?=,|$)", "");
        for (String file : List.of(JSONL, CSV, PAIRS, FORMER_CSV, array, unquoted, JSONL.strip(), CSV.strip())) {
            assertThat(fromFile(file)).as(file).isEqualTo(new Run(0, PAIRS, "2 keys read\n"));
            assertThat(fromPipe(file)).as(file).isEqualTo(new Run(0, PAIRS, "2 keys read\n"));
        }
        assertThat(fromFile(JSONL.replace("\n", "\r\n").replace("kvorumExport", "KVORUM_EXPORT"))
                        .out())
                .isEqualTo(PAIRS);
        assertThat(fromFile(FORMER_CSV.lines().findFirst().orElseThrow() + "\r\n")
                        .code())
                .isZero();
    }

    @Test
    void theMarksAreWrittenAsInTheSamples() {
        assertThat(JSONL).startsWith(PairFormat.JSONL.head(1)).endsWith(PairFormat.JSONL.tail(1, 2, 0));
        assertThat(CSV).startsWith(PairFormat.CSV.head(1)).endsWith(PairFormat.CSV.tail(1, 2, 0));
    }

    @Test
    void anExportThatIsCutOffAnywhereFailsAndOfAFileNothingIsTaken() throws IOException {
        for (String whole : List.of(JSONL, CSV)) {
            for (int length = 0; length < whole.strip().length(); length++) {
                String cut = whole.substring(0, length);
                assertThat(isNoticed(cut)).as(cut).isTrue();
                if (cut.isEmpty() || cut.endsWith("\n")) {
                    assertThat(fromFile(cut)).as(cut).returns(1, Run::code).returns("", Run::out);
                    assertThat(fromPipe(cut).code()).as(cut).isOne();
                }
            }
        }
    }

    @Test
    void aMissingRowIsNoticedAndCanBeIgnored() throws IOException {
        for (String whole : List.of(JSONL, CSV)) {
            String shorter = whole.replaceFirst("(?m)^.*user:1.*\\R", "");
            assertThat(fromFile(shorter).err()).contains("had 2 rows, but the file has only 1");
            assertThat(fromFile(shorter, "--ignore", "kvorumExport"))
                    .returns(0, Run::code)
                    .returns("1 key read\n", Run::err);
        }
        assertThat(fromPipe("", "--ignore", "kvorumExport").code()).isZero();
    }

    @Test
    void exportsMayBeJoinedSortedAndExtendedButEachMustEnd() throws IOException {
        for (String whole : List.of(JSONL, CSV)) {
            assertThat(fromFile(whole + whole)).returns(0, Run::code).returns(PAIRS + PAIRS, Run::out);
            assertThat(fromFile(whole + whole.replaceFirst("(?m)^.*end after.*\\R", ""))
                            .err())
                    .contains("lacks its last line");
        }
        assertThat(fromFile(JSONL.lines().sorted().collect(Collectors.joining("\n")))
                        .code())
                .isZero();
        assertThat(fromFile(CSV + "new,1,,,,,\r\n")).returns(0, Run::code).returns("3 keys read\n", Run::err);
    }

    @Test
    void theProblemsOfAnExportFailItsImport() throws IOException {
        Run run = fromFile(PairFormat.JSONL.head(1) + PAIRS + PairFormat.JSONL.tail(1, 2, 1));
        assertThat(run).returns(1, Run::code).returns(PAIRS, Run::out);
        assertThat(run.err()).contains("keys may be missing");
    }

    private static boolean isNoticed(String content) throws IOException {
        Tally tally = new Tally(_ -> {}, _ -> {});
        try {
            PairReader.read(
                    new ByteArrayInputStream(content.getBytes(UTF_8)),
                    new FileHints(UTF_8, List.of()),
                    new Export(OutputStream.nullOutputStream(), PairFormat.JSONL, tally));
            return tally.problems() > 0;
        } catch (FormatException _) {
            return true;
        }
    }

    private Run fromFile(String content, String... options) throws IOException {
        return run(Files.writeString(directory.resolve("export"), content).toString(), "", options);
    }

    private static Run fromPipe(String content, String... options) {
        return run("-", content, options);
    }

    private static Run run(String from, String input, String... options) {
        return Run.of(
                Map.of(),
                input,
                Stream.concat(Stream.of("import", "--dry-run", "--from", from), Stream.of(options))
                        .toArray(String[]::new));
    }
}
