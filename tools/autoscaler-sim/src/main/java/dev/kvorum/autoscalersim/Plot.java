package dev.kvorum.autoscalersim;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** Draws demand and cluster size over time as a PNG image, in panels with the same axes. */
final class Plot {

    private static final int LEFT = 50;
    private static final int WIDTH = 820;
    private static final int HEIGHT = 190;
    private static final int BETWEEN = 66;
    private static final Color DEMAND = new Color(0xd5dae0);
    private static final Color HOT = new Color(0xf6d9a0);
    private static final Color DOWN = new Color(0xfbe9e7);
    private static final Color SERVING = new Color(0x0062a8);
    private static final Color PAID = new Color(0x8cc4ec);
    private static final Color TOO_FEW = new Color(0xd03800);

    /**
     * The state from this second until the next point. Loads are counted in nodes.
     *
     * @param reference the size that is drawn as a thin line
     * @param paid the nodes that serve, join, leave or are down
     */
    record Point(
            int second,
            double demand,
            double hot,
            int reference,
            int serving,
            int paid,
            boolean tooFew,
            boolean down) {}

    record Panel(String title, List<Point> points) {}

    private final String title;
    private final String reference;
    private final List<Panel> panels;
    private final BufferedImage image;
    private final Graphics2D pen;
    private final int topNodes;
    private final int seconds;

    /** {@code reference} is the name of the thin line. */
    Plot(String title, String reference, List<Panel> panels) {
        this.title = title;
        this.reference = reference;
        this.panels = panels;
        image = new BufferedImage(900, 48 + panels.size() * (HEIGHT + BETWEEN), BufferedImage.TYPE_INT_RGB);
        pen = image.createGraphics();
        topNodes =
                Trace.ROUND * (1 + Math.ceilDiv(most(point -> Math.max(point.paid(), point.reference())), Trace.ROUND));
        seconds = Math.max(1, most(Point::second) + Trace.TICK_SECONDS);
    }

    void write(Path file) throws IOException {
        pen.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        pen.setFont(new Font(Font.SANS_SERIF, Font.PLAIN, 13));
        pen.setColor(Color.WHITE);
        pen.fillRect(0, 0, image.getWidth(), image.getHeight());
        pen.translate(LEFT, 24);
        legend();
        pen.translate(0, 50);
        for (Panel panel : panels) {
            panel(panel);
            pen.translate(0, HEIGHT + BETWEEN);
        }
        pen.dispose();
        ImageIO.write(image, "png", file.toFile());
    }

    private Stream<Point> points() {
        return panels.stream().flatMap(panel -> panel.points().stream());
    }

    private int most(ToIntFunction<Point> figure) {
        return points().mapToInt(figure).max().orElseThrow();
    }

    private void legend() {
        int x = key(0, DEMAND, "demand");
        x = key(x, Color.BLACK, reference);
        x = key(x, SERVING, "serving");
        x = key(x, PAID, "joining or leaving");
        x = key(x, TOO_FEW, "too few");
        if (points().anyMatch(point -> point.hot() > 0)) {
            x = key(x, HOT, "hot shard");
        }
        if (points().anyMatch(Point::down)) {
            x = key(x, DOWN, "node down");
        }
        pen.drawString(title, x + 20, 0);
    }

    private int key(int x, Color color, String label) {
        pen.setColor(color);
        pen.fillRect(x, -9, 14, 8);
        pen.setColor(Color.BLACK);
        pen.drawString(label, x + 19, 0);
        return x + 36 + pen.getFontMetrics().stringWidth(label);
    }

    private void panel(Panel panel) {
        List<Point> points = panel.points();
        for (int at = 0; at < points.size() - 1; at++) {
            Point point = points.get(at);
            Point next = points.get(at + 1);
            bar(point, next, DOWN, point.down() ? 0 : HEIGHT, y(point.demand()));
            bar(point, next, HOT, y(point.demand() + point.hot()), y(point.demand()));
            bar(point, next, DEMAND, y(point.demand()), HEIGHT);
            bar(point, next, PAID, y(point.paid() - (point.down() ? 1 : 0)), y(point.serving()));
            bar(point, next, TOO_FEW, HEIGHT + 1, HEIGHT + (point.tooFew() ? 7 : 1));
        }
        line(points, Point::serving, SERVING, 3);
        line(points, Point::reference, Color.BLACK, 1);
        axes();
        pen.drawString(panel.title(), 10, -10);
    }

    private void bar(Point from, Point to, Color color, int top, int bottom) {
        pen.setColor(color);
        pen.fillRect(x(from.second()), top, Math.max(1, x(to.second()) - x(from.second())), bottom - top);
    }

    private void line(List<Point> points, ToIntFunction<Point> size, Color color, int width) {
        pen.setColor(color);
        pen.setStroke(new BasicStroke(width));
        Point since = points.getFirst();
        for (Point point : points) {
            if (size.applyAsInt(point) != size.applyAsInt(since) || point.equals(points.getLast())) {
                int level = y(size.applyAsInt(since));
                pen.drawLine(x(since.second()), level, x(point.second()), level);
                pen.drawLine(x(point.second()), level, x(point.second()), y(size.applyAsInt(point)));
                since = point;
            }
        }
    }

    private void axes() {
        pen.drawLine(0, 0, 0, HEIGHT);
        pen.drawLine(0, HEIGHT, WIDTH, HEIGHT);
        for (int nodes = 0; nodes <= topNodes; nodes += Trace.ROUND) {
            String label = nodes == topNodes ? "nodes" : Integer.toString(nodes);
            pen.drawString(label, -6 - pen.getFontMetrics().stringWidth(label), y(nodes) + 5);
        }
        boolean isLong = seconds > 7200;
        int step = isLong ? 7200 : 60 * Math.ceilDiv(seconds, 720);
        for (int second = 0; second <= seconds; second += step) {
            pen.drawString(isLong ? second / 3600 + " h" : second / 60 + " min", x(second) - 10, HEIGHT + 22);
        }
    }

    private int x(int second) {
        return (int) ((long) second * WIDTH / seconds);
    }

    private int y(double nodes) {
        return (int) Math.round(HEIGHT * (1 - nodes / topNodes));
    }
}
