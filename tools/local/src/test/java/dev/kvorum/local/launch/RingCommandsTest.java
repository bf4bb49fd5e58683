package dev.kvorum.local.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.launch.command.Command;
import dev.kvorum.local.launch.command.CommandLine;
import java.util.List;
import org.junit.jupiter.api.Test;

class RingCommandsTest {
    @Test
    void nodesThatDoNotExistYetAreNamedLikeTheirPods() throws Exception {
        var asked = (Command.Plan) CommandLine.parse(List.of("plan", "-o", "json", "--replicas", "3"));
        List<JsonNode> owners = List.of(json("{'name':'c-b-0','zone':'b'}"), json("{'name':'c-a-0','zone':'a'}"));

        assertThat(asked.output()).isEqualTo(Command.Output.JSON);
        assertThat(RingCommands.target(asked, owners).findValuesAsText("name"))
                .containsExactly("c-a-0", "c-b-0", "c-a-1");
    }

    @Test
    void wrongArgumentsAreAnsweredWithTheUsage() {
        for (String line : List.of("plan --replicas 0", "plan a=x", "plan --replicas 3 a", "transitions now")) {
            assertThatThrownBy(() -> CommandLine.parse(List.of(line.split(" "))))
                    .hasMessageStartingWith("usage:");
        }
    }

    @Test
    void progressHasABarAndTheTimeLeft() {
        JsonNode now = json("{'change':{'id':'ab','moves':9,'movesLeft':6,'bytesLeft':25000000,'secondsLeft':150}}");

        assertThat(ChangeTables.progress(now))
                .startsWith("ab [##########--------------------] 3 of 9 moves, about 25 MB and 3 min left");
    }

    private static JsonNode json(String text) {
        return Json.parseObject(text.replace('\'', '"'));
    }
}
