package dev.kvorum.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the costs of requests from rising, and the file that records them from staying above them. */
@Tag("slow")
class CostsSimTest {

    private static final String REWRITE = "./kvorum sim --costs > kv-node/sim/costs.txt";

    /**
     * Any change of the code shifts the timing of a run, and so what shares a batch. The margins cover that.
     *
     * @param slack an absolute margin, for figures near 0
     */
    private record Column(String name, int marginPercent, double slack) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("syncs in a row", 20, 0.02),
            new Column("round trips in a row", 3, 0.02),
            new Column("latency", 10, 0.1),
            new Column("syncs", 25, 0.02),
            new Column("records", 5, 0.02),
            new Column("stored bytes", 10, 2),
            new Column("messages", 2, 0.02),
            new Column("sent bytes", 8, 2));

    /** With many clients, batches vary so many times as much. */
    private static final int CROWD_FACTOR = 3;

    @Test
    void everyKindOfRequestCostsWhatTheFileRecords() throws IOException {
        assertThat(differences(Files.readString(Path.of("costs.txt")), simulate("--costs")))
                .as("`./kvorum sim --row NAME` lists a row by type. If a change is intended, run `%s`", REWRITE)
                .isEmpty();
    }

    @Test
    void aRiseAndAClearFallAreReportedButNoiseIsNot() {
        String recorded = table("SET | 1.00 1.67 3.8 | 3.00 3.00 425 5.33 519");

        assertThat(differences(recorded, table("SET | 1.04 1.66 3.9 | 2.90 3.00 430 5.33 510")))
                .isEmpty();
        assertThat(differences(recorded, table("SET | 1.50 1.67 3.8 | 3.00 3.00 425 5.33 400")))
                .containsExactly("SET: syncs in a row rose from 1.00 to 1.50", "SET: sent bytes fell from 519 to 400");
    }

    @Test
    void aRowIsListedByTypeAndTheSameInEveryRun() {
        String listing = simulate("--row", "SET 1 KB, quorum", "--clients", "6");

        assertThat(listing)
                .contains("SET 1 KB, quorum, 6 clients")
                .containsPattern("WriteAck +2\\.00 ")
                .containsPattern("object +3\\.00 +31\\d\\d")
                .isEqualTo(simulate("--row", "SET 1 KB, quorum", "--clients", "6"));
    }

    @Test
    void theTextOfAScriptDoesNotTravelWithEachCall() {
        assertThat(simulate("--row", "script of 8 KB, oneSlot"))
                .as("fewer than 2,000 bytes are sent")
                .containsPattern("(?m)^script of 8 KB.* 1?\\d{3}$");
    }

    private static String table(String row) {
        return "groups\ncolumns\n" + row;
    }

    private static String simulate(String... arguments) {
        var printed = new ByteArrayOutputStream();
        int code = Main.run(new PrintStream(printed, true, UTF_8), arguments);
        assertThat(code).as(printed.toString(UTF_8)).isZero();
        return printed.toString(UTF_8);
    }

    private static List<String> differences(String recordedTable, String countedTable) {
        List<List<String>> recorded = cells(recordedTable);
        List<List<String>> counted = cells(countedTable);
        assertThat(counted.stream().map(List::getFirst))
                .as("the rows; after a change of them, run `%s`", REWRITE)
                .isEqualTo(recorded.stream().map(List::getFirst).toList());
        List<String> found = new ArrayList<>();
        for (int row = 0; row < counted.size(); row++) {
            String name = counted.get(row).getFirst();
            for (int at = 0; at < COLUMNS.size(); at++) {
                Column column = COLUMNS.get(at);
                String before = recorded.get(row).get(at + 1);
                String now = counted.get(row).get(at + 1);
                double factor = 1 + column.marginPercent * (name.endsWith("clients") ? CROWD_FACTOR : 1) / 100.0;
                if (number(now) > number(before) * factor + column.slack) {
                    found.add(name + ": " + column.name + " rose from " + before + " to " + now);
                } else if (number(before) > number(now) * factor + column.slack) {
                    found.add(name + ": " + column.name + " fell from " + before + " to " + now);
                }
            }
        }
        return found;
    }

    private static List<List<String>> cells(String table) {
        return table.lines()
                .skip(2)
                .map(line -> {
                    int end = line.indexOf('|');
                    List<String> cells =
                            new ArrayList<>(List.of(line.substring(0, end).strip()));
                    cells.addAll(List.of(line.substring(end + 1).strip().split("[ |]+", -1)));
                    return cells;
                })
                .toList();
    }

    private static double number(String cell) {
        return cell.equals("-") ? 0 : Double.parseDouble(cell);
    }
}
