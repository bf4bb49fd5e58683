package dev.kvorum.core.backup.job;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One backup, rehearsal, restore or deletion. Times are those of the cluster's clock, and 0 until they have come.
 *
 * @param subject {@link Subject#NONE} while it waits
 * @param formerIds those of the tries that restores have interrupted, under which clients still ask for the job
 */
public record Job(
        String id,
        JobOrder order,
        Phase phase,
        Subject subject,
        long askedAtMs,
        long beganAtMs,
        long endedAtMs,
        Tally tally,
        Setback setback,
        List<String> formerIds) {

    /** From feature level 23 on, this may precede the stored form. No id has a space. */
    private static final String WITH_FORMER_IDS = " ";

    private static final int MAX_FORMER_IDS = 16;

    /** Stored by ordinal. */
    public enum Phase {
        WAITING,
        RUNNING,
        COMPLETED,
        PARTIAL,
        FAILED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * How far a job has come.
     *
     * @param reports grows also while nodes work on long ranges, so that those are not taken for a stall
     */
    public record Tally(int ranges, int rangesDone, long keys, long bytes, long reports) {
        static Tally of(int ranges) {
            return new Tally(ranges, 0, 0, 0, 0);
        }

        public boolean isWhole() {
            return rangesDone == ranges;
        }
    }

    public Job {
        formerIds = List.copyOf(formerIds);
    }

    static Job waiting(String id, JobOrder order, long askedAtMs, List<String> formerIds) {
        return new Job(id, order, Phase.WAITING, Subject.NONE, askedAtMs, 0, 0, Tally.of(0), Setback.NONE, formerIds);
    }

    public JobOrder.Kind kind() {
        return order.kind();
    }

    public boolean hasEnded() {
        return phase != Phase.WAITING && phase != Phase.RUNNING;
    }

    public boolean is(JobOrder.Kind wanted, Phase present) {
        return kind() == wanted && phase == present;
    }

    /** Whether this backup has failed with all its ranges done. A deposed leader may then still write its manifest. */
    public boolean mayStillAppear() {
        return is(JobOrder.Kind.BACKUP, Phase.FAILED) && tally.ranges() > 0 && tally.isWhole();
    }

    /** Assumes that the other ranges take as long as those that are done. */
    public OptionalLong secondsLeft(long clusterMs) {
        if (phase != Phase.RUNNING || tally.rangesDone() == 0) {
            return OptionalLong.empty();
        }
        long eachMs = Math.max(0, clusterMs - beganAtMs) / tally.rangesDone();
        return OptionalLong.of(Math.ceilDiv(eachMs * (tally.ranges() - tally.rangesDone()), 1_000));
    }

    Job opened(Subject chosen, int ranges, long atMs) {
        return new Job(id, order, Phase.RUNNING, chosen, askedAtMs, atMs, 0, Tally.of(ranges), Setback.NONE, formerIds);
    }

    /** The next try has its own id, so that no late report or file of this one counts for it. */
    Job again(String nextId) {
        Stream<String> ids = Stream.concat(formerIds.stream().limit(MAX_FORMER_IDS - 1), Stream.of(id));
        return waiting(nextId, order, askedAtMs, ids.toList());
    }

    Job with(Tally next, Setback present) {
        return new Job(id, order, phase, subject, askedAtMs, beganAtMs, endedAtMs, next, present, formerIds);
    }

    Job ended(Phase last, Setback why, long atMs) {
        return new Job(id, order, last, subject, askedAtMs, beganAtMs, atMs, tally, why, formerIds);
    }

    static Job read(WireReader in) {
        String first = in.getText();
        List<String> formerIds = first.equals(WITH_FORMER_IDS) ? in.getList(1, WireReader::getText) : List.of();
        return new Job(
                formerIds.isEmpty() ? first : in.getText(),
                JobOrder.read(in),
                in.getEnum(Phase.values()),
                Subject.read(in),
                in.getVar(),
                in.getVar(),
                in.getVar(),
                new Tally(in.getShort(), in.getShort(), in.getVar(), in.getVar(), in.getVar()),
                Setback.read(in),
                formerIds);
    }

    void write(WireWriter out) {
        if (!formerIds.isEmpty()) {
            out.putText(WITH_FORMER_IDS).putList(formerIds, out::putText);
        }
        order.write(out.putText(id));
        subject.write(out.putEnum(phase));
        out.putVar(askedAtMs).putVar(beganAtMs).putVar(endedAtMs);
        out.putShort(tally.ranges()).putShort(tally.rangesDone());
        setback.write(out.putVar(tally.keys()).putVar(tally.bytes()).putVar(tally.reports()));
    }
}
