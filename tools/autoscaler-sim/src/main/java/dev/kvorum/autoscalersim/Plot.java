package dev.kvorum.autoscalersim;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/**
 * Draws the cluster size over time for one traffic trace, as a PNG image. The upper panel shows our autoscaler, the
 * lower one Kubernetes' HPA. Both also show the demand and the ideal size.
 */
final class Plot {

    private static final int LEFT = 50;
    private static final int WIDTH = 820;
    private static final int HEIGHT = 190;
    private static final Color DEMAND = new Color(0xd5dae0);
    private static final Color HOT = new Color(0xf6d9a0);
    private static final Color SERVING = new Color(0x0062a8);
    private static final Color PAID = new Color(0x8cc4ec);
    private static final Color TOO_FEW = new Color(0xd03800);

    private final Trial trial;
    private final Trace trace;
    private final BufferedImage image = new BufferedImage(900, 560, BufferedImage.TYPE_INT_RGB);
    private final Graphics2D pen = image.createGraphics();
    private final int topNodes;

    private Plot(Trial trial) {
        this.trial = trial;
        trace = trial.trace();
        topNodes = Trace.ROUND
                + Stream.of(trial.autoscaler(), trial.hpa(), trial.oracle())
                        .flatMapToInt(course -> Arrays.stream(course.paid()))
                        .max()
                        .orElseThrow();
    }

    static void write(Trial trial, Path file) throws IOException {
        ImageIO.write(new Plot(trial).draw(), "png", file.toFile());
    }

    private BufferedImage draw() {
        pen.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        pen.setFont(new Font(Font.SANS_SERIF, Font.PLAIN, 13));
        pen.setColor(Color.WHITE);
        pen.fillRect(0, 0, image.getWidth(), image.getHeight());
        pen.translate(LEFT, 24);
        legend();
        pen.translate(0, 50);
        panel("Autoscaler", trial.autoscaler());
        pen.translate(0, HEIGHT + 66);
        panel("HPA", trial.hpa());
        pen.dispose();
        return image;
    }

    private void legend() {
        int x = key(0, DEMAND, "demand");
        x = key(x, Color.BLACK, "oracle");
        x = key(x, SERVING, "serving");
        x = key(x, PAID, "joining or leaving");
        x = key(x, TOO_FEW, "too few");
        if (trace.kind() == Kind.HOT_SHARD) {
            x = key(x, HOT, "hot shard");
        }
        pen.drawString(trace.name() + (trace.targetsCpu() ? ", CPU target" : ", ops target"), x + 20, 0);
    }

    private int key(int x, Color color, String label) {
        pen.setColor(color);
        pen.fillRect(x, -9, 14, 8);
        pen.setColor(Color.BLACK);
        pen.drawString(label, x + 19, 0);
        return x + 36 + pen.getFontMetrics().stringWidth(label);
    }

    private void panel(String name, Course course) {
        for (int tick = 0; tick < trace.ticks(); tick++) {
            bar(tick, HOT, y(trace.demand(tick) + trace.hotOps(tick) / Trace.OPS_PER_NODE), y(trace.demand(tick)));
            bar(tick, DEMAND, y(trace.demand(tick)), HEIGHT);
            bar(tick, PAID, y(course.paid()[tick]), y(course.serving()[tick]));
            if (course.serving()[tick] < trial.oracle().serving()[tick]) {
                bar(tick, TOO_FEW, HEIGHT + 1, HEIGHT + 7);
            }
        }
        line(course.serving(), SERVING, 3);
        line(trial.oracle().serving(), Color.BLACK, 1);
        axes();
        Score score = trial.score(course);
        pen.drawString(
                String.format(
                        Locale.ROOT,
                        "%s: %d changes, %d flaps, too few nodes %.1f %% of the time, %.2f × the oracle's node-hours",
                        name,
                        score.changes(),
                        score.flaps(),
                        score.shortPercent(),
                        score.cost()),
                10,
                -10);
    }

    private void bar(int tick, Color color, int top, int bottom) {
        pen.setColor(color);
        pen.fillRect(x(tick), top, 1, bottom - top);
    }

    private void line(int[] sizes, Color color, int width) {
        pen.setColor(color);
        pen.setStroke(new BasicStroke(width));
        int since = 0;
        for (int tick = 1; tick < sizes.length; tick++) {
            if (sizes[tick] != sizes[since] || tick == sizes.length - 1) {
                pen.drawLine(x(since), y(sizes[since]), x(tick), y(sizes[since]));
                pen.drawLine(x(tick), y(sizes[since]), x(tick), y(sizes[tick]));
                since = tick;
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
        for (int hour = 0; hour <= trace.kind().hours(); hour += 2) {
            pen.drawString(hour + " h", x(hour * Trace.TICKS_PER_HOUR) - 10, HEIGHT + 22);
        }
    }

    private int x(int tick) {
        return tick * WIDTH / trace.ticks();
    }

    private int y(double nodes) {
        return (int) Math.round(HEIGHT * (1 - nodes / topNodes));
    }
}
