package dev.kvorum.autoscalersim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads what {@code SaturationE2E} has recorded on a real cluster. A file begins with a title and a line of column
 * names. Demand and served load are counted in nodes that they would saturate.
 */
final class Recording {

    private static final String COLUMNS = "second,demand,served,target,serving,ready,down";

    /** Nodes are too few if they serve less than this share of the demand. */
    private static final double SERVED = 0.9;

    private Recording() {}

    /** A plot with one panel for each file. */
    static Plot plot(List<Path> files) {
        return new Plot("", "target", files.stream().map(Recording::panel).toList());
    }

    private static Plot.Panel panel(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            if (lines.size() < 4 || !lines.get(1).equals(COLUMNS)) {
                throw new IllegalArgumentException(file + " needs a title, the line " + COLUMNS + ", and two rows");
            }
            return new Plot.Panel(
                    lines.getFirst(),
                    lines.stream().skip(2).map(Recording::point).toList());
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file, e);
        }
    }

    private static Plot.Point point(String row) {
        String[] cells = row.split(",", -1);
        if (cells.length != COLUMNS.split(",", -1).length) {
            throw new IllegalArgumentException("the row '" + row + "' does not have the columns " + COLUMNS);
        }
        double demand = Double.parseDouble(cells[1]);
        int serving = Integer.parseInt(cells[4]);
        boolean down = Boolean.parseBoolean(cells[6]);
        return new Plot.Point(
                Integer.parseInt(cells[0]),
                demand,
                0,
                Integer.parseInt(cells[3]),
                serving,
                Math.max(serving, Integer.parseInt(cells[5])) + (down ? 1 : 0),
                Double.parseDouble(cells[2]) < SERVED * demand,
                down);
    }
}
