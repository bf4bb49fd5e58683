package dev.kvorum.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.NodeJvm;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramTest {

    @Test
    void aNodeOnArm64DiffersOnlyByHavingNoHugePages() {
        List<String> onArm = Program.KV_NODE.settings(Machine.ARM64);
        assertThat(onArm).noneMatch(flag -> flag.contains("HugePages"));
        assertThat(Program.KV_NODE.settings(Machine.AMD64))
                .containsExactlyInAnyOrderElementsOf(NodeJvm.join(onArm, NodeJvm.HUGE_PAGES));
    }
}
