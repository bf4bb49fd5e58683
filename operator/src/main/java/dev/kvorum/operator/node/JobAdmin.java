package dev.kvorum.operator.node;

import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import java.util.Optional;

/** Calls the routes of the admin API for backups and restores. Blocks and throws as {@link NodeAdmin} does. */
public interface JobAdmin {

    /** The authority's record of jobs, for which no store is read. Empty if the node is too old to have one. */
    Optional<JobsReport> jobs(NodeAdmin.Door door);

    /** Returns once the authority has recorded the request. */
    JobReport submit(NodeAdmin.Door door, long session, JobOrder order);
}
