package dev.kvorum.core.leader;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The requests of a lane that hold many pages or a long answer. A command of a few bytes can read megabytes, which no
 * door knows beforehand, so a burst of them would fill the heap. Those that find no room start over at the next tick.
 */
final class LargeJobs {

    private static final int FULL_BYTES = 4 << 20;

    private final Set<Job> jobs = new LinkedHashSet<>();

    void beforeRun(Job job) {
        forgetAnswered();
        job.effort.mustStaySmall = !jobs.isEmpty()
                && !jobs.contains(job)
                && jobs.stream().mapToLong(each -> each.effort.largeBytes()).sum() >= FULL_BYTES;
    }

    void afterRun(Job job) {
        if (job.effort.largeBytes() > 0) {
            jobs.add(job);
        }
    }

    void forgetAnswered() {
        if (!jobs.isEmpty()) {
            jobs.removeIf(Job::isAnswered);
        }
    }
}
