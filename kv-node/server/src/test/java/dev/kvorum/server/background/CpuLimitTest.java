package dev.kvorum.server.background;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.overload.BackgroundScheduler.Cpu;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuLimitTest {

    private static final Cpu UNLIMITED = new Cpu(2_000, false);

    private final Path root;
    private final CpuLimit limit;

    CpuLimitTest(@TempDir Path root) {
        this.root = root;
        this.limit = new CpuLimit(root, 2);
    }

    @Test
    void version2ShowsTheLimitAndOnlyNewThrottling() throws IOException {
        write("proc/self/cgroup", "0::/\n");
        write("sys/fs/cgroup/cpu.max", "50000 100000\n");
        write("sys/fs/cgroup/cpu.stat", "usage_usec 9\nnr_periods 40\nnr_throttled 7\nthrottled_usec 3\n");
        assertThat(limit.read()).isEqualTo(new Cpu(500, false));

        write("sys/fs/cgroup/cpu.stat", "usage_usec 9\nnr_periods 43\nnr_throttled 8\nthrottled_usec 4\n");
        assertThat(limit.read()).isEqualTo(new Cpu(500, true));
        assertThat(limit.read()).isEqualTo(new Cpu(500, false));

        write("sys/fs/cgroup/cpu.max", "max 100000\n");
        assertThat(readLater()).isEqualTo(UNLIMITED);
    }

    @Test
    void version1IsFoundAtItsPathOrElseAtTheRoot() throws IOException {
        write("proc/self/cgroup", "5:cpuset:/other\n3:cpu,cpuacct:/kubepods/a\n0::/\n");
        writeVersion1("sys/fs/cgroup/cpu", 8_000);
        assertThat(readLater().millicores()).isEqualTo(400);

        writeVersion1("sys/fs/cgroup/cpu/kubepods/a", 4_000);
        assertThat(readLater().millicores()).isEqualTo(200);

        writeVersion1("sys/fs/cgroup/cpu/kubepods/a", -1);
        assertThat(readLater()).isEqualTo(UNLIMITED);
    }

    @Test
    void aLimitAboveTheLoopsOrAnUnreadableOneCountsAsNone() throws IOException {
        assertThat(readLater()).isEqualTo(UNLIMITED);
        write("proc/self/cgroup", "0::/\n");
        write("sys/fs/cgroup/cpu.stat", "nr_throttled 0\n");
        for (String content : new String[] {"800000 100000", "", "many 100000"}) {
            write("sys/fs/cgroup/cpu.max", content);
            assertThat(readLater()).isEqualTo(UNLIMITED);
        }
    }

    private Cpu readLater() {
        for (int read = 1; read < CpuLimit.READS_PER_SEARCH; read++) {
            limit.read();
        }
        return limit.read();
    }

    private void writeVersion1(String group, int quotaUs) throws IOException {
        write(group + "/cpu.cfs_quota_us", quotaUs + "\n");
        write(group + "/cpu.cfs_period_us", "20000\n");
        write(group + "/cpu.stat", "nr_periods 0\nnr_throttled 0\nthrottled_time 0\n");
    }

    private void write(String file, String content) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), content);
    }
}
