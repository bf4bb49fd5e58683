package dev.kvorum.sim.course;

/**
 * What has become of the change log in one or more runs.
 *
 * @param runs how many had a log
 * @param restored the points that were restored and compared with the history
 * @param amidFaults those of them that were made while faults were injected
 * @param unchecked the points that were made, but not drawn for a restore
 * @param skipped the attempts that gave no point, although the log had a base
 */
public record PointTally(long runs, long restored, long amidFaults, long unchecked, long skipped, long gaps) {

    public static final PointTally NONE = new PointTally(0, 0, 0, 0, 0, 0);

    public PointTally plus(PointTally more) {
        return new PointTally(
                runs + more.runs,
                restored + more.restored,
                amidFaults + more.amidFaults,
                unchecked + more.unchecked,
                skipped + more.skipped,
                gaps + more.gaps);
    }

    @Override
    public String toString() {
        return "runs_with_log=" + runs + " points_restored=" + restored + " of_those_amid_faults=" + amidFaults
                + " points_unchecked=" + unchecked + " points_skipped=" + skipped + " gaps=" + gaps;
    }
}
