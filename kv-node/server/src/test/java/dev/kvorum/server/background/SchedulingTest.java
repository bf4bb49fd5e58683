package dev.kvorum.server.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class SchedulingTest {

    private record Seen(int policy, int nice) {}

    private final Scheduling scheduling = new Scheduling();

    @ParameterizedTest
    @CsvSource({"C1 CompilerThread9, 3, 0", "C2 CompilerThread9, 3, 8", "a) loop (1, 0, 0"})
    void compilersBecomeBatchWorkOnce(String name, int policy, int nicer) throws Exception {
        Seen before = ofThisThread();
        assumeTrue(before.policy() == 0, "the tests run under the usual policy");
        FutureTask<Seen> after = new FutureTask<>(() -> {
            scheduling.giveWay();
            scheduling.giveWay();
            return ofThisThread();
        });
        Thread.ofPlatform().name(name).start(after);

        assertThat(after.get()).isEqualTo(new Seen(policy, Math.min(19, before.nice() + nicer)));
    }

    private static Seen ofThisThread() throws IOException {
        String stat = Files.readString(Path.of("/proc/thread-self/stat"));
        List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
        return new Seen(Integer.parseInt(fields.get(38)), Integer.parseInt(fields.get(16)));
    }
}
