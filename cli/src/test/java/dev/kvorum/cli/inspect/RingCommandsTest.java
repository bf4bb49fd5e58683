package dev.kvorum.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RingCommandsTest {
    @Test
    void nodesThatDoNotExistYetAreNamedLikeTheirPods() throws Exception {
        PlanCommand asked = CommandLine.populateCommand(new PlanCommand(), "--replicas", "3");
        List<JsonNode> owners = List.of(json("{'name':'c-b-0','zone':'b'}"), json("{'name':'c-a-0','zone':'a'}"));

        assertThat(asked.target(owners).findValuesAsText("name")).containsExactly("c-a-0", "c-b-0", "c-a-1");
    }

    @Test
    void nodesWhoseNamesDoNotTellTheirZoneKeepThem() throws Exception {
        PlanCommand asked = CommandLine.populateCommand(new PlanCommand(), "--replicas", "3");
        List<JsonNode> owners = List.of(json("{'name':'node-1','zone':'a'}"), json("{'name':'node-2','zone':'b'}"));

        assertThat(asked.target(owners).findValuesAsText("name")).containsExactly("node-1", "node-2", "new-a-1");
    }

    @Test
    void progressHasABarAndTheTimeLeft() {
        JsonNode now = json("{'change':{'id':'ab','moves':9,'movesLeft':6,'bytesLeft':25000000,'secondsLeft':150}}");

        assertThat(ChangeTables.progress(now))
                .startsWith("ab [##########--------------------] 3 of 9 moves, about 25 MB and 3 min left")
                .doesNotContain("slowed down");
        assertThat(ChangeTables.progress(json("{'change':{'id':'ab','moves':9,'yielding':['5b1f']}}")))
                .contains("slowed down in favor of clients");
    }

    private static JsonNode json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }
}
