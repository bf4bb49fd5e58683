package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The change log in the authority's state. Immutable.
 *
 * @param open the number of the interval to which new changes belong. It never falls
 * @param completed the last interval of which all files were uploaded or discarded
 * @param sequence of the last manifest that was committed
 * @param unwritten that manifest, until it is in the store
 */
public record ChangeLog(
        LogSettings settings,
        long open,
        long completed,
        long sequence,
        Coverage coverage,
        Bases bases,
        @Nullable Closing closing,
        @Nullable Point unwritten,
        Tail tail,
        Trouble trouble) {

    public static final ChangeLog NONE =
            new ChangeLog(LogSettings.OFF, 0, 0, 0, Coverage.NONE, Bases.NONE, null, null, Tail.NONE, Trouble.NONE);

    /**
     * What has gone wrong.
     *
     * @param failures how many attempts in a row have given no restorable point
     * @param setback why the last one failed or is held up
     * @param gaps how often the log has broken
     * @param cause of the last gap, until a point follows it
     */
    public record Trouble(int failures, Setback setback, long gaps, String cause) {
        static final Trouble NONE = new Trouble(0, Setback.NONE, 0, "");

        public static final String SHARD_UNAVAILABLE = "shard_unavailable";
        public static final String GAP = "gap";
    }

    /** What a person is told. */
    public enum State {
        OFF,
        /** The first base has not completed. */
        STARTING,
        /** The same after a break. */
        GAP,
        /** Attempts fail. */
        BLOCKED,
        ARCHIVING;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Single attempts fail with any election, and the next follows at once. */
    private static final int TOLERATED_FAILURES = 2;

    public State state() {
        if (!settings.isOn()) {
            return State.OFF;
        } else if (tail.rangeFromMs() == 0) {
            return trouble.cause.isEmpty() ? State.STARTING : State.GAP;
        }
        return problem().isNone() ? State.ARCHIVING : State.BLOCKED;
    }

    /** Why there are no new points; {@link Setback#NONE} if there are, or if the first backup only takes its time. */
    public Setback problem() {
        String code = trouble.setback.code();
        boolean mayPass = code.equals(Trouble.SHARD_UNAVAILABLE)
                || code.equals(Setback.REPLICAS_MISSING)
                || code.equals(Setback.STALLED);
        if (!code.isEmpty() && (!mayPass || trouble.failures > TOLERATED_FAILURES)) {
            return trouble.setback;
        }
        return trouble.cause.isEmpty() ? Setback.NONE : new Setback(Trouble.GAP, trouble.cause);
    }

    /** Whether one of these nodes, which must be all that should run, can stop without breaking the log. */
    public boolean isSettled(Collection<NodeId> nodes) {
        return !bases.needFiles()
                || (coverage.former().isEmpty() && nodes.stream().allMatch(coverage::isUnbroken));
    }

    /** The log from this manifest on must be kept, whatever the store lists. */
    public long firstNeeded() {
        Baseline ofClosing = closing == null ? null : closing.base();
        Baseline ofUnwritten = unwritten == null ? null : unwritten.name().base();
        return Stream.of(ofClosing, ofUnwritten, bases.newest(), bases.running())
                .filter(Objects::nonNull)
                .mapToLong(Baseline::from)
                .min()
                .orElse(sequence + 1);
    }

    public byte[] encode() {
        WireWriter out = new WireWriter();
        settings.write(out);
        coverage.write(out.putVar(open).putVar(completed).putVar(sequence));
        bases.write(out);
        out.putList(Optional.ofNullable(closing).stream().toList(), each -> each.write(out));
        out.putList(Optional.ofNullable(unwritten).stream().toList(), each -> each.write(out));
        tail.write(out);
        trouble.setback.write(out.putInt(trouble.failures));
        return out.putVar(trouble.gaps).putText(trouble.cause).toBytes();
    }

    public static ChangeLog read(WireReader in) {
        return new ChangeLog(
                LogSettings.read(in),
                in.getVar(),
                in.getVar(),
                in.getVar(),
                Coverage.read(in),
                Bases.read(in),
                in.getList(1, Closing::read).stream().findFirst().orElse(null),
                in.getList(1, Point::read).stream().findFirst().orElse(null),
                Tail.read(in),
                new Trouble(in.getInt(), Setback.read(in), in.getVar(), in.getText()));
    }
}
