package dev.kvorum.server.metrics;

import dev.kvorum.server.door.Reading;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Overdraft;
import java.util.List;
import java.util.stream.Stream;

/** The metrics of the node's memory budget. May be used from any thread. */
public final class MemoryReadings {

    private static final String LIMIT = "memory_limit_bytes";
    private static final String LIMIT_HELP =
            "The size of a part of the memory budget: clients, work, replies or peers.";
    private static final String USED = "memory_used_bytes";
    private static final String USED_HELP = "Bytes in use of a part of the memory budget.";

    private MemoryReadings() {}

    public static List<Reading> of(Budget budget) {
        return List.of(
                Reading.of(
                        LIMIT, LIMIT_HELP, "part", "clients", budget.clients().mostBytes()),
                Reading.of(
                        LIMIT, LIMIT_HELP, "part", "replies", budget.replies().mostBytes()),
                Reading.of(LIMIT, LIMIT_HELP, "part", "peers", budget.peers().mostBytes()),
                Reading.of(LIMIT, LIMIT_HELP, "part", "work", budget.work().mostBytes()),
                Reading.of(USED, USED_HELP, "part", "clients", budget.clients().usedBytes()),
                Reading.of(USED, USED_HELP, "part", "replies", budget.replies().usedBytes()),
                Reading.of(USED, USED_HELP, "part", "peers", budget.peers().usedBytes()),
                Reading.of(USED, USED_HELP, "part", "work", workBytes(budget)));
    }

    /** Each overdraft shows as a whole further part, because its request is not measured. */
    private static long workBytes(Budget budget) {
        long overdrafts = Stream.of(budget.overdraft(), budget.participantOverdraft())
                .filter(Overdraft::isTaken)
                .count();
        return budget.work().usedBytes() + overdrafts * budget.work().mostBytes();
    }
}
